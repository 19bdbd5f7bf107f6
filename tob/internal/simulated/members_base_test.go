package simulated_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob"
)

// restoredNewcomer is p3 of a restored cluster, which the founder p1 and the later member p2 have added.
// Offer gives it their BASE with a horizon, and reports whether it has taken that.
func restoredNewcomer() (t *tob.TOB, offer func(from process.ID, horizon register.Instance) bool) {
	v, options := seasons.Paxos(), seasons.DefaultOptions()
	broadcast := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		parts.Restored = true
		t = broadcast(h, parts)
		return t
	}
	w := sim.NewWorld(3, calm{})
	w.Build = func(h *sim.Host) sim.Actor {
		host := h.Offer()
		host.Configurations = tob.Joining(3, options.Limits)
		return v.Build(host, options)
	}
	w.Start(3)
	return t, func(from process.ID, horizon register.Instance) bool {
		table := tob.NewClients(options.Limits, false, tob.Checkpoint{Next: 9, Horizon: horizon})
		table.Deliver(tob.Configuration{
			Epoch: 1, Members: ids{1, 2}, Learners: ids{3}, Limits: options.Limits.Agreed(),
			Homes: []tob.Home{{Process: 1, Address: "a:1", Default: true}, {Process: 2, Address: "b:1"}},
		}.Batch())
		w.Call(3, func() { t.Receive(from, tob.Base{First: 1, Checkpoint: table.Checkpoint()}) })
		return t.Configurations.Latest().Epoch == 1
	}
}

func TestANewcomerOfARestoredClusterPrefersTheFoundersTable(t *testing.T) {
	newcomer, offer := restoredNewcomer()
	require.False(t, offer(2, 0))
	require.False(t, offer(2, 5))
	require.True(t, offer(1, 5))
	require.False(t, newcomer.Replayed())

	newcomer, offer = restoredNewcomer() // The founder is down.
	refusals := 0
	for ; !offer(2, 0); refusals++ {
		require.Less(t, refusals, 100)
	}
	require.Equal(t, 64, refusals)
	require.True(t, newcomer.Replayed())
}
