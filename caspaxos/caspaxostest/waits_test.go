package caspaxostest_test

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/caspaxos/caspaxostest"
	"paxon/conformance"
	"paxon/seasons"
)

// Each of these runs shows a rare bug, should it come back. Some need waits that the seed does not give.
func TestRunsThatShowRareBugs(t *testing.T) {
	sound := caspaxostest.Built(seasons.Paxos())
	for _, run := range []struct {
		bug       string
		seed      uint64
		waits     uint64 // The stream that the waits are drawn from, 0 for those of the seed.
		processes int    // 0 for the default.
	}{
		{"a copy with an old configuration does not ask a proposer for the later one", 51019, 77, 0},
		{"a copy that was removed is never collected once its key is used again", 54563, 77, 0},
		{"a change that no quorum has accepted is listed as sure", 397, 77, 0},
		{"a change is listed as sure that a prepare quorum has, which is none for an accept", 142639, 78, 0},
		{"a read counts answers from before a deletion and from after its collection", 79143, 78, 0},
		{"a read counts answers from before a deletion and from after its collection", 118248, 3, 5},
		{"a read shows a change of an earlier configuration that was never acknowledged", 9449, 78, 0},
		{"a removal breaks off, and nobody collects the copies that it leaves", 136047, 0, 5},
		{"a key gets a version again that it had before its deletion", 511245, 0, 0},
		{"a former acceptor collects its own old copy again and again", 647840, 0, 0},
	} {
		t.Run(run.bug, func(t *testing.T) {
			f := func(h seasons.Host, o caspaxos.Options, s caspaxos.Setting) caspaxostest.Part {
				if run.waits != 0 {
					s.Rand = rand.New(rand.NewPCG(run.seed, run.waits))
				}
				return sound(h, o, s)
			}
			a := conformance.CrashRecovery()
			a.Processes = run.processes
			o := caspaxostest.HuntWithHoles(f, a, run.seed)
			require.Empty(t, o.Failures, "seed %d shows again that %s", run.seed, run.bug)
		})
	}
}
