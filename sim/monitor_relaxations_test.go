package sim_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/leader"
	"paxon/omega"
	"paxon/process"
	"paxon/quorum"
	"paxon/register"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob"
)

// fallen is the property that some observations violate under some relaxations, empty for none.
func fallen(seen []sim.Observation, relaxes ...seasons.Relaxation) string {
	p := sim.NewProperties(3)
	p.Assume(seasons.Variant{Relaxes: relaxes}, quorum.Processes(3))
	for _, o := range seen {
		p.See(o)
	}
	if v := p.Violation(); v != nil {
		return v.Property
	}
	return ""
}

// operation is an invocation by a process in a round of an owner, and its return.
func operation(kind sim.Kind, by, owner process.ID, number uint64, value string, ok bool) []sim.Observation {
	o := sim.Observation{
		Kind: kind, Process: by, Instance: 1, Round: register.Round{Number: number, Process: owner},
		Value: register.Value(value),
	}
	returned := o
	returned.Kind, returned.OK = kind+1, ok
	return []sim.Observation{o, returned}
}

func learns(by process.ID, value string) []sim.Observation {
	return []sim.Observation{
		{Kind: sim.Other, Process: by, Of: sim.Noted{Fact: sim.Learns{Instance: 1, Batch: value}}},
	}
}

// Each relaxation excuses its own violations, and no others.
func TestRelaxations(t *testing.T) {
	const read, write, propose = sim.InvokeRead, sim.InvokeWrite, sim.InvokePropose
	noop := string(tob.Noop())
	for name, c := range map[string]struct {
		first, second []sim.Observation
		falls         string
		unless        seasons.Relaxation
	}{
		"late read": {
			operation(read, 1, 1, 2, "", true), operation(read, 2, 2, 1, "", true),
			sim.ReadWriteCommit, seasons.LateReads,
		},
		"late write": {
			operation(read, 1, 1, 2, "", true), operation(write, 2, 2, 1, "X", true), sim.ReadWriteCommit, "",
		},
		"round of another": {
			operation(propose, 1, 1, 1, "X", true), operation(propose, 2, 1, 1, "X", true),
			sim.RoundOnce, seasons.SharedRounds,
		},
		"round of another first": {
			operation(propose, 2, 1, 1, "X", true), operation(propose, 1, 1, 1, "X", true),
			sim.RoundOnce, seasons.SharedRounds,
		},
		"own round twice": {
			operation(propose, 1, 1, 1, "X", true), operation(propose, 1, 1, 1, "X", true), sim.RoundOnce, "",
		},
		"late commit in a shared round": {
			operation(propose, 1, 1, 2, "X", true), operation(propose, 2, 1, 1, "X", true),
			sim.ConsensusTermination, seasons.SharedRounds,
		},
		"abort in a shared round": {
			nil, operation(propose, 2, 1, 1, "X", false), sim.ConsensusTermination, seasons.SharedRounds,
		},
		"abort in an own round": {nil, operation(propose, 1, 1, 1, "X", false), sim.ConsensusTermination, ""},
		"learned no-op":         {nil, learns(1, noop), sim.ConsensusValidity, seasons.NoopIsValid},
		"decided no-op": {
			operation(propose, 1, 1, 1, "X", true)[:1], operation(propose, 1, 1, 1, noop, true)[1:],
			sim.ConsensusValidity, seasons.NoopIsValid,
		},
		"learned value":    {nil, learns(1, "X"), sim.ConsensusValidity, ""},
		"learned decision": {operation(propose, 1, 1, 1, "X", true), learns(2, "X"), "", ""},
		"learned too late": {
			operation(propose, 1, 1, 1, "X", true), learns(2, noop), sim.ConsensusAgreement, "",
		},
	} {
		seen := append(c.first, c.second...) //nolint:gocritic // Each case has its own slices.
		require.Equal(t, c.falls, fallen(seen), name)
		for _, r := range []seasons.Relaxation{
			seasons.LateReads, seasons.SharedRounds, seasons.NoopIsValid, seasons.NoLeader,
		} {
			if r == c.unless {
				require.Empty(t, fallen(seen, r), name)
			} else {
				require.Equal(t, c.falls, fallen(seen, r), "%s with %s", name, r)
			}
		}
	}
	seen := append(learns(2, noop), operation(propose, 1, 1, 1, "X", true)...)
	require.Equal(t, sim.ConsensusAgreement, fallen(seen, seasons.NoopIsValid))
}

// selfish is an election in which each process leads.
type selfish process.ID

func (p selfish) Leader() (process.ID, bool) { return process.ID(p), true }

func TestNoLeader(t *testing.T) {
	v := seasons.Paxos()
	v.Leader = func(h seasons.Host, _ omega.Part) leader.Leader { return selfish(h.Net.Self()) }
	c := calm(v)
	require.Equal(t, sim.EventualLeadership, sim.Run(c, 0, nil).Violation.Property)
	require.Contains(t, sim.Sometimes(v, sim.OfBroadcast), sim.LeaderChanged)

	c.Variant.Relaxes = []seasons.Relaxation{seasons.NoLeader}
	r := sim.Run(c, 0, nil)
	require.Nil(t, r.Violation)
	require.Positive(t, r.Delivered)
	require.NotContains(t, sim.Sometimes(c.Variant, sim.OfBroadcast), sim.LeaderChanged)
	for _, p := range open(c.Variant, sim.LevelAll).Properties() {
		require.NotEqual(t, sim.EventualLeadership, p.Property)
	}
}

func TestUnknownRelaxation(t *testing.T) {
	v := seasons.Paxos()
	v.Relaxes = []seasons.Relaxation{"agreement"}
	require.ErrorContains(t, v.Check(3), `has "agreement": expected only some of ["late reads"`)
	require.Error(t, sim.NewSchedule(v, sim.LevelAll, 3).Check(v))
	require.Panics(t, func() { sim.Run(calm(v), 0, nil) })
}

func TestRareMarks(t *testing.T) {
	v := seasons.Paxos()
	all := sim.Sometimes(v, sim.OfBroadcast)
	v.Rare = []string{sim.Forwarded.String()}
	require.ElementsMatch(t, all, append(sim.Sometimes(v, sim.OfBroadcast), sim.Forwarded))

	c := sim.Config{Variant: v, Edits: 1}
	edits, machine := sim.SometimesInEdits(c, sim.OfBroadcast), sim.SometimesInMachines(v)
	c.Variant.Rare = []string{sim.AllMoved.String(), sim.ImageFetched.String()}
	require.ElementsMatch(t, edits, append(sim.SometimesInEdits(c, sim.OfBroadcast), sim.AllMoved))
	require.ElementsMatch(t, machine, append(sim.SometimesInMachines(c.Variant), sim.ImageFetched))
}
