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

func TestRT4TheNewestRejectedMessagesToMyselfAreKept(t *testing.T) {
	e := newEnd(1)
	e.refuse = true
	for i := range config().Window + 2 {
		e.SSend(1, i)
	}
	e.loop(t)
	require.Equal(t, config().Window, e.Kept(1))
	require.Equal(t, 1, e.clock.Timers())
	e.refuse = false
	e.clock.Advance(config().Interval)
	e.loop(t)
	require.Equal(t, messages{2, 3, 4, 5}, e.got)
}
