package retransmit_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
)

// loop hands over the packets that p1 has sent to itself.
func (e *end) loop(t *testing.T) {
	t.Helper()
	for _, s := range e.net.Take() {
		require.Equal(t, process.ID(1), s.To)
		e.Receive(1, s.Message)
	}
}

func TestRT3RejectedMessageToMyselfComesAgain(t *testing.T) {
	e := newEnd(1)
	e.refuse = true
	e.SSend(1, "a")
	e.Send(1, "plain")
	e.SSend(1, "b")
	for range 3 {
		e.loop(t)
		e.clock.Advance(config().Interval)
	}
	e.refuse = false
	for range 3 {
		e.loop(t)
		e.clock.Advance(config().Interval)
	}
	require.Equal(t, messages{"a", "b"}, e.got)
	require.Zero(t, e.clock.Timers())
}

func TestRT4RejectedMessagesToMyselfAreBoundedAndNeverDropped(t *testing.T) {
	e := newEnd(1)
	e.refuse = true
	for i := range config().Window {
		e.SSend(1, i)
	}
	for range 2 {
		e.clock.Advance(config().Interval)
		e.loop(t)
		require.Equal(t, config().Window, e.Kept(1))
		require.Equal(t, 1, e.clock.Timers())
	}
	e.SSend(1, "more")
	require.PanicsWithValue(t, "retransmit: p1 rejects one more string of its own, where 4 rejected "+
		"messages wait: expected at most 4, retransmit.Config.Window: cancel messages that are no longer "+
		"needed, or accept them", func() { e.loop(t) })
}

// A part may reject a request for good, as one of an earlier configuration.
func TestCancelledMessageToMyselfDoesNotComeAgain(t *testing.T) {
	e := newEnd(1)
	e.refuse = true
	e.SSend(1, "kept")
	for range 2 * config().Window {
		e.Cancel(e.SSend(1, "in flight"))
		ticket := e.SSend(1, "rejected")
		e.loop(t)
		require.True(t, e.Waits(ticket))
		e.Cancel(ticket)
		require.False(t, e.Waits(ticket))
	}
	e.refuse = false
	e.clock.Advance(config().Interval)
	e.loop(t)
	require.Equal(t, messages{"kept"}, e.got)
	require.Zero(t, e.Kept(1))
	require.Zero(t, e.clock.Timers())
}
