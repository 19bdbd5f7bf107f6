package tob_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/tob"
)

// paced is a process with a window of four, whose clock counts its uses.
type paced struct {
	*end
	now    time.Duration
	reads  int
	timers map[time.Duration]func()
}

func (p *paced) Now() time.Duration {
	p.reads++
	return p.now
}

func (p *paced) After(d time.Duration, fire func()) (cancel func()) {
	require.Nil(p.t, p.timers[p.now+d], "one timer is enough")
	p.timers[p.now+d] = fire
	return nil
}

// inBothWindows runs a test at a leader, and at a follower.
func inBothWindows(t *testing.T, test func(t *testing.T, p *paced)) {
	t.Helper()
	for name, leader := range map[string]process.ID{"proposals": 1, "FORWARDs": 3} {
		t.Run(name, func(t *testing.T) {
			p := &paced{timers: map[time.Duration]func(){}}
			p.end = newEnd(t, func(l *tob.Limits) { l.Window, l.Ahead, l.Pending = 4, 8, 1000 })
			p.Pacing = p
			p.lead(leader)
			test(t, p)
		})
	}
}

// send broadcasts messages in turns of their own, and returns how many batches are in flight then.
func (p *paced) send(messages int) int {
	for range messages {
		p.broadcast("a")
	}
	return len(p.consensus.proposals) + len(p.links.Stubborn(3))
}

// pass lets time pass, and fires the timer that is due then.
func (p *paced) pass(d time.Duration) {
	p.now += d
	if fire := p.timers[p.now]; fire != nil {
		fire()
		p.Launch()
	}
}

// answer ends all batches in flight.
func (p *paced) answer() {
	for _, open := range p.consensus.proposals {
		open.done(open.value, true, open.round)
	}
	p.consensus.take()
	p.links.Received(3)
	p.Launch()
}

// measure spends half of the window in each of some round trips.
func (p *paced) measure(trips ...time.Duration) {
	for _, trip := range trips {
		p.send(2)
		p.pass(trip)
		p.answer()
	}
}

const far, near = 100 * time.Millisecond, time.Millisecond

func TestBatchesKeepAShareOfALongRoundTrip(t *testing.T) {
	inBothWindows(t, func(t *testing.T, p *paced) {
		t.Helper()
		p.measure(far, far, far)
		require.Equal(t, 2, p.send(9), "half of the window goes at once")
		p.pass(far/4 - 1)
		require.Equal(t, 2, p.send(1))
		p.pass(1)
		require.Equal(t, 3, p.send(0), "what has waited goes together")
		require.Equal(t, 3, p.send(1))
		p.answer()
		require.Equal(t, 1, p.send(0), "an empty window ends the pause")
	})
}

func TestThePaceFollowsTheRoundTrip(t *testing.T) {
	inBothWindows(t, func(t *testing.T, p *paced) {
		t.Helper()
		p.measure(far, far, far, near)
		require.Equal(t, 4, p.send(4), "one short round trip ends the pauses")
		p.answer()
		p.measure(time.Hour, time.Hour)
		require.Equal(t, 4, p.send(4), "two stalls begin none")
		require.Empty(t, p.timers)
		p.pass(far)
		p.answer()
		require.Equal(t, 2, p.send(4))
		p.pass(far / 4)
		require.Equal(t, 3, p.send(0))
	})
}

func TestAShortRoundTripCostsTwoLooksAtTheClock(t *testing.T) {
	inBothWindows(t, func(t *testing.T, p *paced) {
		t.Helper()
		for range 5 {
			p.send(1)
			p.pass(far)
			p.answer()
		}
		require.Zero(t, p.reads, "lone messages are not timed")
		for range 5 {
			require.Equal(t, 4, p.send(4))
			p.pass(near)
			p.answer()
		}
		require.Equal(t, 2*5, p.reads)
		require.Empty(t, p.timers)
	})
}

func TestABacklogIsNotPaced(t *testing.T) {
	inBothWindows(t, func(t *testing.T, p *paced) {
		t.Helper()
		p.measure(far, far, far)
		p.Limits.Batch = 1
		for range 9 {
			p.Broadcast([]byte("a"), func(tob.Outcome) {})
		}
		for p.Launch(); p.send(0) == 4; p.answer() {
		}
		require.Equal(t, 1, p.send(0), "eight have gone in two windows, without any time")
	})
}

func TestALongMessageTakesSeveralPlaces(t *testing.T) {
	for size, inFlight := range map[int]int{2 << 20: 2, 1 << 10: 4} {
		inBothWindows(t, func(t *testing.T, p *paced) {
			t.Helper()
			p.Limits.Batch, p.Limits.Payload, p.Limits.PendingBytes = 1, size, 1<<30
			for range 5 {
				p.broadcast(strings.Repeat("a", size))
			}
			require.Equal(t, inFlight, p.send(0))
			p.answer()
			require.Equal(t, min(inFlight, 5-inFlight), p.send(0))
		})
	}
}
