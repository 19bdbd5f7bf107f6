package caspaxostest_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos/caspaxostest"
	"paxon/conformance"
)

func TestOursBriefly(t *testing.T) { ours(t, 20) }

// The processes of package caspaxos have all properties. "paxon sim --part caspaxos" does more runs.
func ours(t *testing.T, seeds int) {
	t.Helper()
	a := conformance.CrashRecovery()
	a.Processes, a.Seeds = 5, seeds
	a.Layers = []string{conformance.Script, conformance.Seeds, conformance.Hygiene}
	caspaxostest.Run(t, caspaxostest.Ours, a)
}

func BenchmarkHunt(b *testing.B) {
	a := conformance.CrashRecovery()
	a.Processes = 5
	events, seed := uint64(0), uint64(0)
	b.ReportAllocs()
	for b.Loop() {
		o := caspaxostest.Hunt(caspaxostest.Ours, a, seed, nil)
		require.Empty(b, o.Failures)
		events += o.Events
		seed++
	}
	b.ReportMetric(float64(seed)/b.Elapsed().Seconds(), "runs/s")
	b.ReportMetric(float64(events)/b.Elapsed().Seconds(), "events/s")
}

// The scripts also hold with the usual number of processes.
func TestOursInScripts(t *testing.T) {
	a := conformance.CrashRecovery()
	a.Layers = []string{conformance.Script}
	caspaxostest.Run(t, caspaxostest.Ours, a)
}
