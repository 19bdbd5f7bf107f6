package sim_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/quorum"
	"paxon/register"
	"paxon/seasons/catalog"
	"paxon/sim"
)

// An operation of round 1 commits after one of round 2. That violates RWC just if their quorums must meet.
func TestRWCFollowsTheQuorums(t *testing.T) {
	kinds := [][2]sim.Kind{{sim.InvokeRead, sim.ReturnRead}, {sim.InvokeWrite, sim.ReturnWrite}}
	for name, falls := range map[string][4]bool{ // Read read, read write, write read, write write.
		"paxos":           {true, true, true, true},
		"quorums=3:3":     {true, true, true, true},
		"quorums=3:2":     {true, true, true, false},
		"quorums=grid2x2": {false, true, true, false},
	} {
		v, err := catalog.ByName(name)
		require.NoError(t, err)
		for pair, want := range falls {
			p := sim.NewProperties(4)
			p.Only = sim.ReadWriteCommit
			p.Assume(v, quorum.Processes(4))
			for i, operation := range [][2]sim.Kind{kinds[pair/2], kinds[pair%2]} {
				k := register.Round{Number: uint64(2 - i), Process: 1}
				for _, kind := range operation {
					p.See(sim.Observation{Kind: kind, Process: 1, Instance: 1, Round: k, OK: true})
				}
			}
			require.Equal(t, want, p.Violation() != nil, "%s, pair %d", name, pair)
		}
	}
}

// In these runs, edits leave two members whose read quorums do not meet. A READALL is the first to commit in
// one of their instances.
func TestRWCJudgesAReadAllByTheMembersOfTheInstance(t *testing.T) {
	for _, run := range []struct {
		variant          string
		processes, edits int
		seed             uint64
	}{
		{"multi+quorums=n-1:2+told", 5, sim.DefaultEdits, 7497047},
		{"multi+quorums=n-1:2+two-votes", 3, 8, 42900854},
	} {
		v, err := catalog.ByName(run.variant)
		require.NoError(t, err)
		c := sim.DefaultConfig(v, run.processes)
		c.Edits, c.Failover = run.edits, sim.NoSeeds
		require.Nil(t, sim.Run(c, run.seed, nil).Violation, run.variant)
	}
}
