//go:build long

package consensustest_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/consensus/consensustest"
	"paxon/internal/harness/sweep"
	"paxon/internal/killboard/coordinator"
	"paxon/register/registertest"
	"paxon/sim"
)

func TestBranchesSpareADesignWithTimeOuts(t *testing.T) {
	t.Parallel()
	const usual = 0 // The suite chooses.
	v := coordinator.Variant(coordinator.None)
	for _, processes := range []int{3, 5} {
		a := registertest.Assumptions(v, processes, 0)
		a.Layers, a.Seeds = []string{conformance.Branches}, sweep.Size(2000, usual)
		consensustest.Run(t, consensustest.Of(v), a)
	}
}

func TestBranchesTellADeepMistakeAndReplayIt(t *testing.T) {
	t.Parallel()
	v := coordinator.Variant(coordinator.OldStamp)
	a := registertest.Assumptions(v, 3, 0)
	a.Layers, a.Until = []string{conformance.Branches}, []string{sim.ConsensusAgreement}
	found := consensustest.Check(consensustest.Of(v), a)
	failures := conformance.Failures(found)
	require.Len(t, failures, 1)
	require.Equal(t, sim.ConsensusAgreement, failures[0].Property)
	const story = `(?s)from the start:\n\tstep 1: .*has stored \{Round:.*has committed`
	require.Regexp(t, story, failures[0].Detail)

	_, err := fmt.Sscanf(failures[0].Replay, "seed %d", &a.FirstSeed)
	require.NoError(t, err)
	a.Seeds = 1
	require.EqualError(t, consensustest.Check(consensustest.Of(v), a), found.Error())
}
