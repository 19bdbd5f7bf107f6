package seasons_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/internal/killboard/brokenomega"
	"paxon/leader"
	"paxon/leader/leadertest"
	"paxon/omega"
	"paxon/omega/omegatest"
	"paxon/register/registertest"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob/tobtest"
)

func TestSuitesGoByOneQuorumRule(t *testing.T) {
	v := seasons.Paxos()
	v.Enough = votes(3, 1, 1, 1)
	goesByQuorums(t, v, 2)
}

// goesByQuorums shows that suites and runs take only those processes down that the quorums can do without. A
// process with most of the votes stays up. Whole runs and the registers get five times the seeds.
func goesByQuorums(t *testing.T, v seasons.Variant, seeds int) {
	t.Helper()
	for seed := range uint64(5 * seeds) {
		require.Nil(t, sim.Run(sim.DefaultConfig(v, 4), seed, nil).Violation, "seed %d", seed)
	}
	broadcastConforms(t, v, seeds, conformance.Script, conformance.Seeds, leadertest.Outputs)
	a := registertest.Assumptions(v, 4, 0)
	a.Seeds, a.Layers = 5*seeds, []string{conformance.Script, conformance.Seeds, conformance.Persistence}
	registertest.Run(t, registertest.Of(v), a)
	for seed := range uint64(5 * seeds) {
		o := registertest.Hunt(registertest.Of(v), a, seed, false)
		require.Nil(t, o.Violation, "seed %d: %s", seed, o.Log)
	}
}

// broadcastConforms runs the suites of broadcast, Ω and leader election with four processes.
func broadcastConforms(t *testing.T, v seasons.Variant, seeds int, layers ...string) {
	t.Helper()
	a := tobtest.Assumed(v, 4)
	a.Seeds, a.Lags, a.Layers = seeds, true, layers
	tobtest.Run(t, func() seasons.Variant { return v }, a)
	omegatest.Run(t, brokenomega.Sound, a)
	leadertest.Run(t, func(h seasons.Host, o omega.Part) leader.Leader { return v.Leader(h, o) }, a)
}
