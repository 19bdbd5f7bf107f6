//go:build long

package caspaxos_test

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
)

// Where much waits to be collected because a process was down, and so all have waited for long enough
// to collect it, one does it when that is back, and the others do not come between.
func TestOneCollects(t *testing.T) {
	w := sim.NewWorld(3, prompt{})
	o := caspaxos.DefaultOptions()
	o.Limits.Batch, o.Limits.Collect = 64, 3*time.Millisecond
	c := startCollecting(t, w, o)
	const keys = 4000
	for _, change := range []caspaxos.Change{caspaxos.Set{Value: []byte("x")}, caspaxos.Delete{}} {
		done := 0
		for i := range keys {
			by := process.ID(1 + i%2)
			w.Call(by, func() {
				c.at(by).Change(fmt.Sprint(i), change, func(caspaxos.Outcome) { done++ })
			})
		}
		c.until(10*time.Second, func() bool { return done == keys })
		if _, deletes := change.(caspaxos.Delete); !deletes {
			w.Crash(3)
		}
	}
	down := w.Now() + 20*time.Second
	c.until(time.Minute, func() bool { return w.Now() > down })
	w.Start(3)
	c.until(time.Hour, c.holdsNothing)
	collections := c.at(1).Collected() + c.at(2).Collected() + c.at(3).Collected()
	require.Less(t, collections, uint64(2*keys/o.Limits.Batch))
}

// slowDisks is prompt, except that each fsync takes this long.
type slowDisks struct {
	prompt
	fsync *time.Duration
}

func (d slowDisks) Disk(process.ID) time.Duration { return *d.fsync }

// A collection ends even if each of its steps takes far more than ten times Limits.Collect.
func TestASlowCollectionEnds(t *testing.T) {
	fsync := time.Millisecond
	w := sim.NewWorld(3, slowDisks{fsync: &fsync})
	o := caspaxos.DefaultOptions()
	o.Limits.Collect = 5 * time.Millisecond
	c := startCollecting(t, w, o)
	for _, fsync = range []time.Duration{20 * o.Limits.Collect, 100 * o.Limits.Collect, time.Millisecond} {
		c.change(1, "k", caspaxos.Set{Value: []byte("x")})
		c.change(1, "k", caspaxos.Delete{})
		c.until(time.Minute, c.holdsNothing)
	}
}

// uneven is a driver whose fsyncs and messages take random times below these.
type uneven struct {
	prompt
	random       *rand.Rand
	fsync, delay time.Duration
}

func (u uneven) upTo(most time.Duration) time.Duration {
	return 1 + time.Duration(u.random.Int64N(int64(most)))
}
func (u uneven) Disk(process.ID) time.Duration { return u.upTo(u.fsync) }

func (u uneven) Message(process.ID, process.ID, retransmit.Packet) []time.Duration {
	return []time.Duration{u.upTo(u.delay)}
}

// Each collector writes the tombstones anew, so those of another one are not removed. A process must give way
// for as long as a slow collection takes.
func TestSlowCollectorsDoNotHoldEachOtherUp(t *testing.T) {
	o := caspaxos.DefaultOptions()
	o.Limits.Collect = 5 * time.Millisecond
	for seed := range uint64(20) {
		fsync := []time.Duration{8 * o.Limits.Collect, 40 * o.Limits.Collect}[seed%2]
		delay := []time.Duration{time.Millisecond, 40 * time.Millisecond}[seed/2%2]
		w := sim.NewWorld(3, uneven{random: rand.New(rand.NewPCG(seed, 1)), fsync: fsync, delay: delay})
		c := startCollecting(t, w, o)
		for i := range 6 {
			c.change(process.ID(1+i%3), fmt.Sprint(i), caspaxos.Set{Value: []byte("x")})
		}
		w.Crash(3)
		for i := range 6 {
			c.change(process.ID(1+i%2), fmt.Sprint(i), caspaxos.Delete{})
		}
		w.Start(3)
		c.until(200*fsync, c.holdsNothing)
	}
}

func (c *cluster) holdsNothing() bool { return c.at(1).Copies()+c.at(2).Copies()+c.at(3).Copies() == 0 }

func startCollecting(t *testing.T, w *sim.World, o caspaxos.Options) *cluster {
	t.Helper()
	w.Build = func(h *sim.Host) sim.Actor {
		offer := h.Offer()
		return caspaxos.Build(seasons.Paxos(), offer, o, caspaxos.Setting{
			Initial: caspaxos.Initial(w.All()),
			Rand:    rand.New(rand.NewPCG(1, uint64(offer.Net.Self()))),
		})
	}
	for _, p := range w.All() {
		w.Start(p)
	}
	return &cluster{t, w}
}
