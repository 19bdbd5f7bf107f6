package raft_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/internal/seasontest"
	"paxon/sim"
	"paxon/tob"
)

// distant is a network with one round trip between any two processes.
type distant struct{ roundTrip time.Duration }

func (d distant) Message(process.ID, process.ID, retransmit.Packet) []time.Duration {
	return []time.Duration{d.roundTrip / 2}
}
func (distant) Disk(process.ID) time.Duration { return time.Millisecond }
func (distant) Survives(process.ID, int) int  { return 0 }

// firstWrite lets p1 of five processes miss some messages, and then crashes all. It returns how long a
// broadcast takes once some of them are back. Ω prefers p1, which has the oldest log.
func firstWrite(t *testing.T, net distant, back []process.ID, seed uint64) time.Duration {
	t.Helper()
	w := sim.NewWorld(5, net)
	v := seasontest.Variant(t, "raft")
	w.Seed = seed
	w.Build = func(h *sim.Host) sim.Actor { // With the links and the orderly start of a real process.
		offer := h.Offer()
		offer.Ordered = func(process.ID) bool { return true }
		offer.Deliver = func(register.Instance, register.Value) {}
		return v.Build(offer, seasons.DefaultOptions())
	}
	write := func(p process.ID) time.Duration {
		begun, done := w.Now(), false
		running, _ := w.Host(p).Actor().(*seasons.Process)
		w.Call(p, func() { running.TOB().Broadcast([]byte("m"), func(tob.Outcome) { done = true }) })
		for !done && w.Now() < begun+time.Minute {
			w.Step()
		}
		require.True(t, done)
		return w.Now() - begun
	}
	for _, p := range w.All() {
		w.Start(p)
	}
	write(1)
	w.Crash(1)
	for range 5 {
		write(2)
	}
	for _, p := range w.All()[1:] {
		w.Crash(p)
	}
	w.Until(w.Now() + time.Second)
	for _, p := range back {
		w.Start(p)
	}
	return write(back[1])
}

// With three of five, a candidate needs every vote, so a split vote or a new term of p1 makes it fail. With
// more, one may win while another stands again. The bound has room for one split vote, and for no new term of
// p1 that deposes a winner.
func TestAMajorityThatRestartsSoonElectsALeader(t *testing.T) {
	net := distant{100 * time.Millisecond}
	for _, back := range [][]process.ID{{1, 2, 3}, {1, 3, 4, 5}, {1, 2, 3, 4, 5}} {
		for seed := range uint64(15) {
			assert.Less(t, firstWrite(t, net, back, seed), 13*net.roundTrip, "%v, seed %d", back, seed)
		}
	}
}
