package tob_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

type ids = []process.ID

// newAuxiliary makes p1 the auxiliary of p2 and p3.
func newAuxiliary(t *testing.T) cast {
	t.Helper()
	c := newCast(t, tob.Roles{Auxiliary: func(p process.ID) bool { return p == 1 }},
		func(l *tob.Limits) { l.CheckpointBatches = 10 })
	c.lead(2)
	return c
}

// ofEpoch is a configuration of the members p2 and p3, with the limits of an end.
func ofEpoch(epoch uint64) tob.Configuration {
	return tob.Configuration{Epoch: epoch, Members: ids{2, 3}, Limits: limits().Agreed()}
}

// tableAfter is the checkpoint behind some batches.
func tableAfter(batches ...register.Value) tob.Checkpoint {
	table := tob.NewClients(limits(), false, tob.Checkpoint{Next: 1})
	for _, b := range batches {
		table.Deliver(b)
	}
	return table.Checkpoint()
}

func TestAnAuxiliaryRaisesItsFloorBehindTheMembers(t *testing.T) {
	c := newAuxiliary(t)
	c.Heard(2, omega.Progress{Next: 40, Stable: 30})
	require.Equal(t, []string{"p2 PULLBASE()"}, c.sent())
	require.EqualValues(t, 1, c.consensus.settled, "the members may have changed since")

	c.Receive(2, tob.Base{Checkpoint: tob.Checkpoint{Next: 30}})
	require.EqualValues(t, 22, c.consensus.settled, "p3 may lag by an interval less a window")
	require.Empty(t, c.disk.Pending(), "no copy is dropped")

	c.consensus.highest = 1
	c.Heard(3, omega.Progress{Next: 40, Stable: 25})
	c.Heard(3, omega.Progress{Next: 40, Stable: 30})
	require.Equal(t, []tob.Checkpoint{{Next: 25}}, c.disk.Pending())
	require.Empty(t, c.sent())
	c.disk.ForceAll()

	c.consensus.highest = 35
	c.Heard(3, omega.Progress{Next: 40, Stable: 30})
	c.disk.ForceAll()
	c.Heard(3, omega.Progress{Next: 40, Stable: 30})
	require.Empty(t, c.disk.Pending())
	require.EqualValues(t, 30, c.disk.Durable[0].Next)
}

// MC1: a late BASE must not bring older members back.
func TestAnAuxiliaryTakesOnlyNewerConfigurations(t *testing.T) {
	c := newAuxiliary(t)
	noop := register.Value{0xc0}
	pending, inForce := tableAfter(ofEpoch(1).Batch()), tableAfter(ofEpoch(1).Batch(), noop, noop)
	next := tableAfter(ofEpoch(1).Batch(), noop, noop, ofEpoch(2).Batch())
	torn := tob.Checkpoint{Next: 9, Clients: next.Clients[:1]}
	for i, step := range []struct {
		base            tob.Checkpoint
		current, latest uint64
		stores          int
	}{
		{pending, 0, 1, 1},
		{inForce, 1, 1, 1},
		{inForce, 1, 1, 0},
		{next, 1, 2, 1},
		{pending, 1, 2, 0},
		{torn, 1, 2, 0},
	} {
		c.Receive(2, tob.Base{Checkpoint: step.base})
		require.Equal(t, step.current, c.Configurations.Current().Epoch, i)
		require.Equal(t, step.latest, c.Configurations.Latest().Epoch, i)
		require.Len(t, c.disk.Pending(), step.stores, i)
		c.disk.ForceAll()
	}
}

// TO3: until the leader has answered, a dropped instance may have delivered the messages of an auxiliary.
func TestAnAuxiliaryWithholdsUntilTheLeaderHasAnswered(t *testing.T) {
	c := newAuxiliary(t)
	c.broadcast("a")
	c.Heard(2, omega.Progress{Next: 1})
	require.Equal(t, []string{"p2 ASK([#1 since L1])"}, c.told())
	answer := tob.Response{Next: 5, Standings: []tob.Standing{{State: tob.ClientState{Client: c.own()}}}}
	c.ReceiveRole(3, answer)
	c.Launch()
	require.Empty(t, c.sent())
	c.ReceiveRole(2, answer)
	c.Launch()
	require.Equal(t, []string{"p2 FORWARD[a]"}, c.sent())
}

func TestEachMajorityOfAcceptorsHasAMember(t *testing.T) {
	c := tob.Configuration{Members: ids{1, 3}, Auxiliaries: ids{2, 4, 6}}
	require.Equal(t, ids{1, 2, 3}, c.Acceptors())
	c.Members = ids{1}
	require.Equal(t, ids{1}, c.Acceptors())
}

func TestEditsThatDoNotGoWithAuxiliariesAreRejected(t *testing.T) {
	for want, edit := range map[string]tob.Edit{
		"fewer auxiliaries than members": {Assist: ids{4}},
		"at most 160":                    {Limits: tob.Agreed{Clients: 1000}},
	} {
		c := newAuxiliary(t)
		c.Roles.Auxiliary = func(p process.ID) bool { return p == 1 || p == 4 }
		var err error
		c.Edit(edit, func(_ tob.Configuration, given error) { err = given })
		c.Launch()
		require.ErrorContains(t, err, want)
	}
}
