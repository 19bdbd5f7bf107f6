//go:build long

package caspaxostest_test

import (
	"testing"

	"paxon/internal/harness/sweep"
)

func TestOurs(t *testing.T) { ours(t, sweep.Size(100, 500)) }
