package simulated_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// leaderless is a Sequencer with which each process proposes its own messages. The leader only fills holes.
type leaderless struct{ tob.Leading }

func (s leaderless) Turn(log tob.Log) {
	if log.Leads() {
		s.Tend(log)
	}
	if l := log.Free(); l != 0 && !log.Underway() {
		if batch := log.Take(tob.Own, log.Limits().Batch); len(batch) > 0 {
			log.Propose(l, log.Round(l, register.Round{}), batch)
		}
	}
}

// patient leaves an instance to its proposer for 50 ms.
func patient(now func() time.Duration) tob.Leading {
	since := map[register.Instance]time.Duration{}
	return tob.Leading{Awaits: func(l register.Instance) bool {
		if _, seen := since[l]; !seen {
			since[l] = now()
		}
		return now() < since[l]+50*time.Millisecond
	}}
}

// TO1 to TO4 with a sequencer from outside. The cluster compares the batches of all processes.
func TestEveryProcessProposes(t *testing.T) {
	c := newChanging(t, "paxos")
	for _, p := range (ids{1, 2, 3}) {
		c.at(p).Sequencer = leaderless{patient(c.Now)}
	}
	contend := func(some ...process.ID) {
		want := len(c.acks) + 5*len(some)
		for range 5 {
			for _, p := range some {
				c.begin(p, func() {})
			}
			c.pass(time.Millisecond)
		}
		c.await("all messages are delivered", func() bool {
			require.False(t, c.at(1).Log().Forwarded())
			return len(c.acks) == want
		})
	}
	contend(1, 2, 3)

	c.pass(time.Second)
	hole := c.at(1).Next()
	c.begin(3, func() { t.Error("p3 has crashed") })
	c.await("p3 has begun an instance", func() bool { return c.at(1).Log().Highest() == hole })
	c.Crash(3)
	contend(1, 2)
	require.Empty(t, c.batches[hole], "the leader has filled the hole")
	c.pass(time.Second)
	require.EqualValues(t, c.sent-1, c.at(1).Delivered(), "each message once, except the last of p3")
}
