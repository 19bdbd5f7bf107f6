package caspaxos_test

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
)

const ms = time.Millisecond

// place is a point of a plane. The distance of two places is their round trip in milliseconds.
type place [2]float64

// places is a driver with distances, links that keep their order, and one uplink for each process.
type places struct {
	at       []place
	rate     int           // The bytes of values that an uplink carries in a second, 0 for no limit.
	fsync    time.Duration // The time of each write to a disk.
	older    []process.ID  // These have no stopwatch, so they ignore claims as earlier builds do.
	gateways int           // So many of the last processes are no acceptors.
	volatile bool
	seed     uint64

	world  *sim.World
	random *rand.Rand
	free   [8]time.Duration    // When each uplink has sent all that waits.
	last   [8][8]time.Duration // The last arrival on each link.
	sent   int                 // The bytes of all values.
}

func (g *places) Message(from, to process.ID, packet retransmit.Packet) []time.Duration {
	var value []byte
	switch m := packet.Body.(type) {
	case caspaxos.Ask:
		value = m.Value
	case caspaxos.Answer:
		value = m.Value
	case caspaxos.Seen:
		value = m.Value
	}
	g.sent += len(value)
	now, a, b := g.world.Now(), g.at[from-1], g.at[to-1]
	if g.free[from] = max(g.free[from], now); g.rate > 0 {
		g.free[from] += time.Duration(len(value)) * time.Second / time.Duration(g.rate)
	}
	way := math.Hypot(a[0]-b[0], a[1]-b[1]) / 2 * (1 + g.random.Float64()/20)
	g.last[from][to] = max(g.last[from][to]+1, g.free[from]+time.Duration(way*float64(ms)))
	return []time.Duration{g.last[from][to] - now}
}

func (g *places) Disk(process.ID) time.Duration { return g.fsync }
func (*places) Survives(process.ID, int) int    { return 0 }

// start starts a process at each place. None of them fills holes.
func (g *places) start(t *testing.T) *cluster {
	t.Helper()
	w := sim.NewWorld(len(g.at), g)
	g.world, g.random = w, rand.New(rand.NewPCG(g.seed, 0))
	initial := caspaxos.Initial(w.All()[:len(g.at)-g.gateways])
	initial.Proposers = w.All()
	v, o := seasons.Paxos(), caspaxos.DefaultOptions()
	if o.Limits.Fill = 0; g.volatile {
		v = seasons.CrashStop()
	}
	w.Build = func(h *sim.Host) sim.Actor {
		offer := h.Offer()
		self := offer.Net.Self()
		offer.Ordered = func(process.ID) bool { return true }
		if slices.Contains(g.older, self) {
			offer.Clock = struct{ process.Clock }{offer.Clock}
		}
		return caspaxos.Build(v, offer, o, caspaxos.Setting{
			Initial: initial, Rand: rand.New(rand.NewPCG(g.seed, uint64(self))),
		})
	}
	for _, p := range w.All() {
		w.Start(p)
	}
	return &cluster{t, w}
}

// ring is n places on a circle, with a round trip between neighbours.
func ring(n int, trip float64) (all []place) {
	radius := trip / 2 / math.Sin(math.Pi/float64(n))
	for i := range n {
		sin, cos := math.Sincos(2 * math.Pi * float64(i) / float64(n))
		all = append(all, place{radius * cos, radius * sin})
	}
	return all
}

// regions are those of the paper, §3.2.
func regions() []place { return []place{{0, 0}, {-21.8, 0}, {155, 67.4}} }

// user repeats one command.
type user struct {
	world          *sim.World
	answers        int
	begun, slowest time.Duration
}

// longest is the longest wait for an answer, including the present one.
func (u *user) longest() time.Duration { return max(u.slowest, u.world.Now()-u.begun) }

// repeat starts a user, who reads if the change is nil.
func (c *cluster) repeat(p process.ID, key string, change caspaxos.Change, pause time.Duration) *user {
	u := &user{world: c.world}
	var ask func()
	done := func(o caspaxos.Outcome) {
		require.Equal(c.t, caspaxos.Done, o.Status)
		u.answers, u.slowest, u.begun = u.answers+1, u.longest(), c.world.Now()+pause
		c.world.At(pause, func() { c.world.Call(p, ask) })
	}
	ask = func() {
		if u.begun = c.world.Now(); change == nil {
			c.at(p).Read(key, done)
		} else {
			c.at(p).Change(key, change, done)
		}
	}
	c.world.Call(p, ask)
	return u
}

func zeros(bytes int) caspaxos.Change { return caspaxos.Set{Value: make([]byte, bytes)} }

// thin is 10 Mbit/s.
const thin = 1_250_000

// isolate breaks or mends all links of a process.
func (c *cluster) isolate(p process.ID, broken bool) {
	for _, q := range c.world.All() {
		c.world.Cut(p, q, broken && p != q)
		c.world.Cut(q, p, broken && p != q)
	}
}
