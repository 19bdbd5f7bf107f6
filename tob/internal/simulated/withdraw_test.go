package simulated_test

import (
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
