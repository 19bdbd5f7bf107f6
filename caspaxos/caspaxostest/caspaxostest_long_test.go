//go:build long

package caspaxostest_test

import (
	"testing"

	"paxon/internal/sweep"
)

func TestOurs(t *testing.T) { ours(t, sweep.Size(100, 500)) }
