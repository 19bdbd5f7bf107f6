package tob_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/tob"
)

func withImages(t *testing.T) *end {
	t.Helper()
	e := newEnd(t)
	e.images = true
	e.start(1, e.disk)
	e.events = nil
	return e
}

func (e *end) install(c tob.Checkpoint) bool { return e.Install(c, func() { e.note("done") }) }

func TestInstallStoresBeforeItForgets(t *testing.T) {
	e := withImages(t)
	require.False(t, e.install(tob.Checkpoint{Next: 1}), "nothing is left to skip")
	require.True(t, e.install(tob.Checkpoint{Next: 9}))
	require.False(t, e.install(tob.Checkpoint{Next: 10}), "a checkpoint is in flight")
	require.Equal(t, []string{"put"}, e.events)
	require.EqualValues(t, 1, e.Next())
	e.disk.Force()
	require.Equal(t, []string{"put", "begin at 9", "forget below 9", "done"}, e.events)
	require.EqualValues(t, 9, e.consensus.settled)
	e.learn(9, batch(stranger(0), 1, "a"))
	require.Equal(t, []string{"9/0 a"}, e.delivered)
}

func TestARestartCompletesAnInstall(t *testing.T) {
	e := withImages(t)
	e.disk.Durable[0] = tob.Checkpoint{Next: 9}
	e.start(2, e.disk)
	require.Equal(t, []string{"begin at 9", "forget below 9"}, e.events)
	require.EqualValues(t, 9, e.Next())
}

func TestDeliveriesMayOvertakeAnInstall(t *testing.T) {
	e := withImages(t)
	e.install(tob.Checkpoint{Next: 2})
	e.learn(1, nil, nil)
	e.CheckpointSoon()
	e.disk.Force()
	e.Launch()
	require.EqualValues(t, 3, e.Next())
	require.Equal(t, []string{"put", "forget below 2", "done", "force"}, e.events, "it is still due")
}

func TestInstallEndsOnlyTheMessagesInTheImage(t *testing.T) {
	e := withImages(t)
	e.lead(1)
	o := e.broadcast("a", "b")
	open := e.consensus.last()
	e.install(tob.Checkpoint{Next: 9, Clients: []tob.ClientState{{Client: e.own(), Sequence: 1}}})
	e.disk.Force()
	require.True(t, open.cancelled)
	require.Equal(t, tob.Forgotten, o[0].Status)
	e.Launch()
	e.decide(e.consensus.last())
	require.Equal(t, delivered(9, 0), *o[1])
}

// Trap A9.
func TestInstallRenamesNoMessage(t *testing.T) {
	e := withImages(t)
	o := e.broadcast("a")
	e.install(tob.Checkpoint{Next: 9, Horizon: 5})
	e.disk.Force()
	require.Equal(t, tob.Expired, o[0].Status)
	e.broadcast("b")
	e.lead(1)
	require.Equal(t, []string{"L9 in 1.p1.1: [b]"}, e.consensus.take())
}

func TestAnInstallNeedsImages(t *testing.T) {
	e := newEnd(t)
	e.install(tob.Checkpoint{Next: 9})
	require.Panics(t, func() { e.disk.Force() })
}
