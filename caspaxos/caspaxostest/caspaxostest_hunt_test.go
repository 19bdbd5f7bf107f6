//go:build hunt

package caspaxostest_test

import (
	"testing"

	"paxon/caspaxos/caspaxostest"
	"paxon/conformance"
)

func TestOursInSearches(t *testing.T) {
	a := conformance.CrashRecovery()
	a.Processes, a.Layers = 5, []string{conformance.Exhaustive}
	caspaxostest.Run(t, caspaxostest.Ours, a)
}
