//go:build long

package broken_test

import (
	"testing"

	"paxon/internal/sweep"
	"paxon/register/registertest/broken"
)

// CI takes every third part. The test of package killboard has all.
func TestEveryPartFails(t *testing.T) { partsFail(t, sweep.Sample(broken.Parts()[2:], 3)) }
