package tob_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// enact decides a configuration, and no-ops until it is in force.
func (e *end) enact(c tob.Configuration) {
	for e.decided(c.Batch()); e.Configurations.Current().Epoch != c.Epoch; {
		e.decided(register.Value{0xc0})
	}
}

// proposed is the configuration of the last proposal.
func (e *end) proposed() tob.Configuration {
	e.t.Helper()
	c, ok := tob.ParseConfiguration(e.consensus.last().value)
	require.True(e.t, ok)
	return c
}

// MC1: a step from a configuration that is not in force would be skipped.
func TestNoStepIsProposedWhileAConfigurationIsPending(t *testing.T) {
	e, c := newEnd(t), ofEpoch(1)
	c.Members, c.Target, c.Limits.Window = ids{1, 2, 3}, ids{1}, 4
	e.decided(c.Batch())
	e.lead(1)
	require.False(t, tob.IsEdit(e.consensus.last().value))
	require.Equal(t, []string{"L2 in 1.p1.1: []"}, e.consensus.take(), "a no-op fills the gap, and no more")
}

func TestAPreferredLeaderStaysWhileItIsAMemberAndHasNotRestarted(t *testing.T) {
	own := tob.Run{Process: 1, Incarnation: 1}
	for before, want := range map[tob.Run]tob.Run{
		{Process: 2, Incarnation: 5}: {Process: 2, Incarnation: 5},
		{Process: 2}:                 {Process: 2, Incarnation: 5},
		{Process: 2, Incarnation: 4}: own,
		{Process: 3, Incarnation: 5}: own,
	} {
		e, c := newEnd(t), ofEpoch(1)
		e.Editing.Incarnation = func(process.ID) process.Incarnation { return 5 }
		c.Members, c.Target, c.Leader = ids{1, 2, 3}, ids{1, 2}, before
		e.enact(c)
		e.lead(1)
		for range 3 {
			e.Heard(2, omega.Progress{Next: uint64(e.Next())})
		}
		e.Launch()
		require.Equal(t, want, e.proposed().Leader, before)
	}
}

// Cancel tells a stranger from an earlier learner by its missing directory.
func TestTheLeaderStampsTheDirectoriesOfProcessesThatHadARole(t *testing.T) {
	e, c := newEnd(t), ofEpoch(1)
	e.Editing.Directory = func(process.ID) string { return "met" }
	c.Members, c.Learners, c.Target = ids{1, 2, 3}, ids{4}, ids{1, 2, 3, 4}
	c.Homes = []tob.Home{{Process: 1, Directory: "known"}, {Process: 2}, {Process: 4}}
	e.lead(1)
	e.Receive(2, tob.Amend{Configuration: c.Batch()})
	e.Launch()
	c.Homes[1].Directory = "met"
	require.Equal(t, c.Homes, e.proposed().Homes)
}

func TestAnAmendIsRepeatedAtEachHeartbeatOfTheLeader(t *testing.T) {
	e := newEnd(t)
	e.Edit(tob.Edit{Leader: 3}, func(tob.Configuration, error) {})
	e.lead(2)
	require.Len(t, e.sent(), 1)
	e.Heard(3, omega.Progress{})
	e.Launch()
	require.Empty(t, e.sent())
	e.Heard(2, omega.Progress{})
	e.Launch()
	require.Len(t, e.sent(), 1)
}

func TestALeaderKeepsTheFirstAmendOfAnEpoch(t *testing.T) {
	e, first, second := newEnd(t), ofEpoch(1), ofEpoch(1)
	second.Members = ids{2}
	e.lead(1)
	e.Receive(2, tob.Amend{Configuration: first.Batch()})
	e.Receive(3, tob.Amend{Configuration: second.Batch()})
	e.Launch()
	require.Equal(t, first.Members, e.proposed().Members)
}

func TestAFounderWithAnAddressHasADefaultHome(t *testing.T) {
	c := tob.Founding(1, []tob.Home{{Process: 1, Address: "here"}, {Process: 2}}, limits())
	require.Equal(t, []tob.Home{{Process: 1, Address: "here", Default: true}}, c.Current().Homes)
}
