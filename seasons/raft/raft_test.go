package raft_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/internal/seasontest"
	"paxon/seasons/internal/traffictest"
	"paxon/seasons/raft"
	"paxon/sim"
	"paxon/sim/costs"
	"paxon/tob"
	"paxon/tob/tobtest"
)

const roundTrip = 2 * traffictest.Step

func conforms(t *testing.T, seeds int, layers ...string) {
	t.Helper()
	v := seasontest.Variant(t, "raft")
	a := tobtest.Assumed(v, 3)
	a.Seeds, a.Layers = seeds, layers
	tobtest.Run(t, func() seasons.Variant { return v }, a)
}

func TestBriefConformance(t *testing.T) { conforms(t, 20, conformance.Script, conformance.Seeds) }

// The second APPEND has the commit index. An idle cluster sends nothing of Raft.
func TestAMessageTakesTwoAppends(t *testing.T) {
	b := seasontest.Broadcast(2)
	const steady = "FORWARD APPEND ackAPPEND APPEND ackAPPEND"
	assert.Equal(t, []string{steady, steady}, seasontest.Play(t, "raft", 3, 2, 1, b, b))
}

func TestCosts(t *testing.T) {
	for _, n := range []int{3, 5} {
		c := costs.Config{Variant: seasontest.Variant(t, "raft"), Processes: n, Window: 1, Leader: true}
		got, err := costs.Count(c)
		require.NoError(t, err)
		assert.Equal(t, costs.Path{Steps: 2, Forced: 1}, got.Delivery)
		assert.InDelta(t, n, got.Forced, 0)
		assert.InDelta(t, 4*(n-1), got.Messages, 0)
		c.Leader = false
		got, err = costs.Count(c)
		require.NoError(t, err)
		assert.Equal(t, costs.Path{Steps: 4, Forced: 1}, got.Delivery)
		assert.InDelta(t, 4*(n-1)+1, got.Messages, 0)
	}
}

// appendsTo loses the APPENDs to a process.
func appendsTo(p process.ID) func(process.ID, process.Message) bool {
	return func(to process.ID, m process.Message) bool {
		_, is := m.(raft.Append)
		return is && to == p
	}
}

// Ω chooses p2, which lacks an entry. So p3 wins term 3, copies its log, and yields term 4 to p2.
func TestAChoiceThatIsBehindLeadsAfterAnother(t *testing.T) {
	c := traffictest.Start(t, "raft", 3, seasons.DefaultOptions())
	c.Lose = appendsTo(2)
	c.Broadcast(1)
	c.Crash(1)
	var terms []uint64
	yields := 0
	c.Lose = func(to process.ID, m process.Message) bool {
		a, is := m.(raft.Append)
		if is && to == 2 && a.Yields {
			yields++
		}
		if is && to == 3 {
			terms = append(terms, a.Term)
		}
		return false
	}
	c.Broadcast(3)
	require.Positive(t, yields)
	require.GreaterOrEqual(t, terms[0], uint64(4))
	require.Equal(t, roundTrip, c.Broadcast(2))
}

// setLinks breaks or mends the links between two processes.
func setLinks(c *traffictest.Cluster, p, q process.ID, broken bool) {
	c.Cut(p, q, broken)
	c.Cut(q, p, broken)
}

// Ω trusts p1 throughout, except at p2. That one wins term 2 with p3, delivers a message, and dies before p3
// hears of the commit. No broadcast follows.
func TestAnIdleLeaderLearnsOfALaterTerm(t *testing.T) {
	c := traffictest.Start(t, "raft", 3, seasons.DefaultOptions())
	setLinks(c, 1, 2, true)
	c.Pass(5 * time.Second)
	c.Lose = func(_ process.ID, m process.Message) bool {
		a, is := m.(raft.Append)
		return is && a.Commit > 0
	}
	c.Send(2)
	for c.Process(2).TOB().Next() == 1 {
		require.Less(t, c.Now(), time.Minute, "p2 does not deliver")
		c.Step()
	}
	setLinks(c, 2, 3, true)
	c.Crash(2)
	c.Lose = nil
	require.Equal(t, register.Instance(1), c.Process(3).TOB().Next())
	c.Pass(5 * time.Second)
	require.Greater(t, c.Process(1).TOB().Next(), register.Instance(1))
	require.Greater(t, c.Process(3).TOB().Next(), register.Instance(1))
}

// Only p1 has the last entry of its term. The next leader has committed its whole log, so it appends nothing
// that would replace this entry.
func TestAnEntryThatIsLeftOverEndsInSilence(t *testing.T) {
	c := traffictest.Start(t, "raft", 3, seasons.DefaultOptions())
	c.Broadcast(1)
	c.Lose = func(_ process.ID, m process.Message) bool {
		_, is := m.(raft.Append)
		return is
	}
	c.Send(1)
	c.Pass(roundTrip)
	c.Crash(1)
	c.Lose = nil
	c.Pass(5 * time.Second)
	for range 2 { // The second time, the leader has no reason of its own to send to p1.
		c.Start(1)
		c.Pass(5 * time.Second)
		before := c.Bytes
		c.Pass(time.Minute)
		require.Equal(t, before, c.Bytes)
		require.Equal(t, register.Instance(2), c.Process(1).TOB().Next())
		c.Crash(1)
	}
}

// The leader has dropped what p3 lacks. After the crash of p2, nothing commits without the log of p3.
func TestAFollowerReturnsBehindTheLeadersBase(t *testing.T) {
	o := seasons.DefaultOptions()
	o.Limits.Window, o.Limits.Ahead, o.Limits.CheckpointBatches = 1, 2, 4
	c := traffictest.Start(t, "raft", 3, o)
	c.Crash(3)
	for range 21 {
		c.Broadcast(1)
	}
	c.Crash(2)
	first := register.Instance(0)
	c.Lose = func(to process.ID, m process.Message) bool {
		if a, is := m.(raft.Append); is && to == 3 && first == 0 && len(a.Entries) > 0 {
			first = a.Prev + 1
		}
		return false
	}
	c.Start(3)
	c.Broadcast(1)
	require.Greater(t, first, register.Instance(16), "the earlier instances came from a history")
	require.Equal(t, roundTrip, c.Broadcast(1))
}

// All processes restart, and lose a history that is longer than Limits.Ahead.
func TestALongLogIsAppliedAtOnce(t *testing.T) {
	o := seasons.DefaultOptions()
	o.Limits.Window, o.Limits.Ahead = 1, 2
	c := traffictest.Start(t, "raft", 3, o)
	for range 10 {
		c.Broadcast(1)
	}
	c.Lose = func(_ process.ID, m process.Message) bool {
		_, is := m.(tob.Pull)
		return is
	}
	for _, p := range c.All() {
		c.Crash(p)
		c.Start(p)
	}
	require.Equal(t, register.Instance(1), c.Process(2).TOB().Next())
	c.Broadcast(1)
	require.Equal(t, register.Instance(13), c.Process(2).TOB().Next(), "ten, a no-op, and the new one")
}

// hung is a network in which the disk of one process stops.
type hung struct{ p process.ID }

func (*hung) Message(process.ID, process.ID, retransmit.Packet) []time.Duration {
	return []time.Duration{time.Millisecond}
}
func (*hung) Survives(process.ID, int) int { return 0 }

func (h *hung) Disk(p process.ID) time.Duration {
	if p == h.p {
		return time.Hour
	}
	return 0
}

func TestAHungDiskGetsFewRecords(t *testing.T) {
	const messages = 300
	o := seasons.DefaultOptions()
	o.Limits.Window, o.Limits.Ahead, o.Limits.Batch = 2, 4, 1
	for _, p := range []process.ID{1, 3} {
		h, puts, delivered := &hung{}, 0, 0
		w := sim.NewWorld(3, h)
		m := sim.NewMonitor(w)
		w.Build = m.Build(seasontest.Variant(t, "raft"), o)
		w.Trace = sim.TraceTo(func(e sim.TraceEvent) {
			if e.Event == "put" && e.Process == h.p {
				puts++
			}
		})
		for _, q := range w.All() {
			w.Start(q)
		}
		w.Until(time.Second)
		h.p = p
		running, _ := w.Host(2).Actor().(*seasons.Process)
		for i := range messages {
			payload := string(rune('a' + i))
			w.Call(2, func() {
				note := m.Broadcast(2, payload, false)
				running.TOB().Broadcast([]byte(payload), func(o tob.Outcome) { note(o); delivered++ })
			})
			w.Until(w.Now() + 20*time.Millisecond)
		}
		w.Until(w.Now() + 5*time.Second)
		require.Nil(t, m.Violation())
		require.Equal(t, messages, delivered, "the disk of %v", p)
		require.Positive(t, puts)
		require.LessOrEqual(t, puts, int(4*o.Limits.Ahead), "the disk of %v", p)
	}
}
