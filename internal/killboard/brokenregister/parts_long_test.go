//go:build long

package brokenregister_test

import (
	"testing"

	"paxon/internal/harness/sweep"
	"paxon/internal/killboard/brokenregister"
)

// CI takes every third part. The test of package killboard has all.
func TestEveryPartFails(t *testing.T) { partsFail(t, sweep.Sample(brokenregister.Parts()[2:], 3)) }
