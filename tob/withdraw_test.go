package tob_test

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
	"paxon/tob"
)

// as broadcasts messages of a client, and notes their statuses by sequence.
func (e *end) as(c tob.Client, statuses map[uint64]tob.Status, sequences ...uint64) {
	for _, s := range sequences {
		m := tob.Broadcast{Client: c, Sequence: s, Payload: fmt.Append(nil, s)}
		statuses[s] = e.BroadcastAs(m, func(o tob.Outcome) { statuses[s] = o.Status }).Status
	}
}

func (e *end) withdraw(giveUp bool) (gaps []uint64) {
	e.Withdraw(func(_ tob.Client, missing uint64) bool {
		gaps = append(gaps, missing)
		return giveUp
	})
	return gaps
}

func TestWithdrawEndsOnlyMessagesBehindAGap(t *testing.T) {
	e, got := newEnd(t), map[uint64]tob.Status{}
	e.as(stranger(0), got, 1, 3, 5)
	require.Equal(t, []uint64{2}, e.withdraw(false))
	require.Equal(t, 3, e.Waiting())
	require.Equal(t, []uint64{2}, e.withdraw(true))
	require.Equal(t, map[uint64]tob.Status{1: tob.Pending, 3: tob.Full, 5: tob.Full}, got)
	require.Equal(t, 1, e.Waiting())
	e.as(stranger(0), got, 3, 2)
	require.Empty(t, e.withdraw(true))
	e.lead(3)
	require.Equal(t, []string{"p3 FORWARD[1 2 3]"}, e.sent())
	require.Empty(t, e.withdraw(true))
}

func TestAMessageThatWasOnlyForwardedIsAGap(t *testing.T) {
	e, got := newEnd(t), map[uint64]tob.Status{}
	e.lead(3)
	require.True(t, e.Receive(2, tob.Forward{Frames: batch(stranger(0), 1, "1")}))
	require.Empty(t, e.withdraw(true), "no caller waits here")
	e.as(stranger(0), got, 2)
	require.Equal(t, []uint64{1}, e.withdraw(true))
	require.Zero(t, e.Waiting())
	e.lead(1)
	require.Equal(t, []string{"L1 in 1.p1.1: [1]"}, e.consensus.take(), "the forwarded message stays")
}

func TestARemoteProcessForgetsAWithdrawnClient(t *testing.T) {
	c, got := newRemote(t), map[uint64]tob.Status{}
	c.as(stranger(0), got, 2)
	require.Equal(t, []uint64{1}, c.withdraw(true))
	c.receipt(stranger(0), 1, 2, 5)
	require.Equal(t, tob.Full, got[2])
}

// A client hands its messages to random processes in random order, and again after Full. All processes
// withdraw at random times.
func TestWithdrawnMessagesAreDeliveredOnceAndInOrder(t *testing.T) {
	for _, name := range []string{"paxos", "fall+spring", "mencius", "fast", "roles"} {
		v, err := catalog.ByName(name)
		require.NoError(t, err)
		withdrawn := 0
		for seed := range uint64(5) {
			withdrawn += withdrawAtRandom(t, v, rand.New(rand.NewPCG(seed, 0)))
		}
		require.Positive(t, withdrawn, name)
	}
}

func withdrawAtRandom(t *testing.T, v seasons.Variant, random *rand.Rand) (withdrawn int) {
	t.Helper()
	const count = 20
	w, last, answered := sim.NewWorld(v.Roles.Processes(3), calm{}), map[process.ID]uint64{}, 0
	w.Build = func(h *sim.Host) sim.Actor {
		offer := h.Offer()
		offer.Deliver = func(_ register.Instance, batch register.Value) {
			for m := range tob.Unpack(batch) {
				last[offer.Net.Self()]++
				require.Equal(t, last[offer.Net.Self()], m.Sequence, v.Name)
			}
		}
		return v.Build(offer, seasons.DefaultOptions())
	}
	for _, p := range w.All() {
		w.Start(p)
	}
	at := func(p process.ID) *tob.TOB { return w.Host(p).Actor().(*seasons.Process).TOB() }
	soon := func(call func(*tob.TOB)) {
		p := w.All()[random.IntN(len(w.All()))]
		w.At(time.Duration(random.IntN(200))*time.Millisecond, func() { w.Call(p, func() { call(at(p)) }) })
	}
	var hand func(m tob.Broadcast)
	hand = func(m tob.Broadcast) {
		done := func(o tob.Outcome) {
			if o.Status != tob.Full {
				require.Contains(t, []tob.Status{tob.Delivered, tob.Forgotten}, o.Status, v.Name)
				answered++
				return
			}
			withdrawn++
			hand(m)
		}
		soon(func(b *tob.TOB) {
			if o := b.BroadcastAs(m, done); o.Status != tob.Pending {
				done(o)
			}
		})
	}
	client := at(1).Client()
	for s := range uint64(count) {
		hand(tob.Broadcast{Client: client, Sequence: s + 1})
	}
	var withdraw func(b *tob.TOB)
	withdraw = func(b *tob.TOB) {
		b.Withdraw(func(tob.Client, uint64) bool { return true })
		soon(withdraw)
	}
	soon(withdraw)
	for ; answered < count; w.Step() {
		require.Less(t, w.Now(), time.Minute, "%s: %d answers", v.Name, answered)
	}
	for _, p := range w.All() {
		require.Zero(t, at(p).Waiting(), v.Name)
	}
	return withdrawn
}
