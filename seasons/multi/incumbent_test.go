package multi_test

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/sweep"
	"paxon/omega"
	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/internal/seasontest"
	"paxon/sim"
	"paxon/tob"
)

// five is a cluster with the times of real processes, whose leader p1 has decided a message.
type five struct {
	*sim.World
	t       *testing.T
	monitor *sim.Monitor
	random  *rand.Rand
	sent    int
}

func (c *five) Message(process.ID, process.ID, retransmit.Packet) []time.Duration {
	return []time.Duration{time.Millisecond}
}
func (c *five) Disk(process.ID) time.Duration { return time.Millisecond }
func (c *five) Survives(process.ID, int) int  { return 0 }

// eachCluster plays a scene with and without spring, with and without failover, and for some seeds. A seed
// shifts the heartbeats of the processes against each other.
func eachCluster(t *testing.T, seeds int, play func(c *five)) {
	t.Helper()
	for _, name := range []string{"multi+quorums=4:2", "multi+quorums=4:2+spring"} {
		for seed := range uint64(seeds) {
			t.Run(fmt.Sprintf("%s, seed %d", name, seed), func(t *testing.T) {
				c := newFive(t, seasontest.Variant(t, name), seed)
				play(c)
				require.Nil(t, c.monitor.Violation())
			})
		}
	}
}

func newFive(t *testing.T, v seasons.Variant, seed uint64) *five {
	t.Helper()
	c, o := &five{t: t, random: rand.New(rand.NewPCG(seed, 0))}, seasons.DefaultOptions()
	if seed%2 == 1 {
		o.Omega.Failover = omega.ByTimeout
	}
	c.World = sim.NewWorld(5, c)
	c.monitor = sim.NewMonitor(c.World)
	c.Build = c.monitor.Build(v, o)
	for _, p := range c.All() {
		c.Start(p)
		c.passSome()
	}
	c.pass(500 * time.Millisecond)
	c.requireServed(1, 1)
	return c
}

func (c *five) pass(d time.Duration) { c.Until(c.Now() + d) }

func (c *five) passSome() { c.pass(time.Duration(c.random.Int64N(int64(50 * time.Millisecond)))) }

func (c *five) process(p process.ID) *seasons.Process {
	actor, up := c.Host(p).Actor().(*seasons.Process)
	require.True(c.t, up, p)
	return actor
}

func (c *five) leader(at process.ID) process.ID {
	p, _ := c.process(at).Leader()
	return p
}

func (c *five) broadcast(p process.ID) (delivered *bool) {
	c.sent++
	delivered, payload := new(bool), fmt.Sprint("m", c.sent)
	c.Call(p, func() {
		done := c.monitor.Broadcast(p, payload, false)
		o := c.process(p).TOB().Broadcast([]byte(payload), func(o tob.Outcome) {
			done(o)
			*delivered = o.Status == tob.Delivered
		})
		require.Equal(c.t, tob.Pending, o.Status)
	})
	return delivered
}

// requireServed requires that a leader gets the messages of some processes delivered. With spring, a follower
// may know no leader until the next heartbeat.
func (c *five) requireServed(leader process.ID, some ...process.ID) {
	c.t.Helper()
	for _, p := range some {
		delivered := c.broadcast(p)
		for waited := 0; !*delivered; waited++ {
			require.Less(c.t, waited, 3, "%v waits after %v", p, c.Now())
			c.pass(30 * time.Millisecond)
			require.Equal(c.t, leader, c.leader(leader), "after %v", c.Now())
			require.Contains(c.t, []process.ID{leader, 0}, c.leader(p), "at %v after %v", p, c.Now())
		}
	}
}

// keepServed is requireServed for longer than a time-out.
func (c *five) keepServed(leader process.ID, some ...process.ID) {
	c.t.Helper()
	for end := c.Now() + 600*time.Millisecond; c.Now() < end; {
		c.requireServed(leader, some...)
	}
}

func (c *five) cut(p process.ID, from ...process.ID) {
	for _, q := range from {
		c.Cut(p, q, true)
		c.Cut(q, p, true)
	}
}

// loseTwo crashes p4 and p5. Only the leader gets hints, so p2 and p3 believe for long that they are fit.
func (c *five) loseTwo() {
	for _, p := range []process.ID{4, 5} {
		c.Crash(p)
		c.passSome()
		c.Hint(1, p)
	}
	c.keepServed(1, 1, 2, 3)
}

func TestALeaderWithAWriteQuorumStays(t *testing.T) {
	eachCluster(t, sweep.Size(2, 40), func(c *five) {
		c.loseTwo()
		c.Crash(2)
		c.keepServed(1, 1, 3)
		c.Start(2) // It finds the leader, although that is not fit.
		c.pass(500 * time.Millisecond)
		c.keepServed(1, 1, 2, 3)
		c.Start(4) // Others may become fit before the leader does.
		c.keepServed(1, 1, 2, 3)
		c.requireServed(1, 4)
	})
}

func TestALeaderThatNeedsPhase1GivesUp(t *testing.T) {
	for name, loseRound := range map[string]func(c *five){
		"it restarts": func(c *five) {
			c.Crash(1)
			c.Start(1)
		},
		"a rival has a higher round": func(c *five) {
			rival := c.process(3).TOB()
			k := rival.Ballot()
			c.Call(3, func() { rival.Log().Propose(rival.Next(), k, tob.Noop()) })
		},
		"it loses its write quorum": func(c *five) { c.cut(1, 2, 3) },
	} {
		t.Run(name, func(t *testing.T) {
			eachCluster(t, sweep.Size(2, 40), func(c *five) {
				c.loseTwo()
				loseRound(c)
				c.pass(500 * time.Millisecond)
				delivered := c.broadcast(2)
				c.pass(100 * time.Millisecond)
				require.Equal(c.t, []process.ID{0, 0, 0}, []process.ID{c.leader(1), c.leader(2), c.leader(3)})
				require.False(c.t, *delivered)
				c.Start(4)
				c.Start(5)
				c.pass(time.Second)
				require.True(c.t, *delivered)
			})
		})
	}
}

// The leader keeps a write quorum with p2, which the four others need for their read quorum.
func TestAReadQuorumElsewhereTakesOver(t *testing.T) {
	eachCluster(t, sweep.Size(2, 40), func(c *five) {
		c.cut(1, 3, 4, 5)
		c.pass(600 * time.Millisecond)
		c.keepServed(2, 2, 3, 4, 5)
		require.NotEqual(c.t, process.ID(1), c.leader(1))
	})
	eachCluster(t, sweep.Size(2, 40), func(c *five) { // The leader hears no fit process.
		c.cut(1, 3, 4, 5)
		c.cut(2, 4, 5)
		c.pass(600 * time.Millisecond)
		c.keepServed(3, 3)
		require.Zero(c.t, c.leader(1))
	})
}

// The same run with and without tob.Parts.Prepared.
func TestALeaderWithoutAWriteQuorumIsReplacedAsQuickly(t *testing.T) {
	for _, name := range []string{"multi+quorums=4:2", "multi+quorums=4:2+spring"} {
		v := seasontest.Variant(t, name)
		plain := v
		plain.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
			broadcast := v.Broadcast(h, parts)
			broadcast.Prepared = nil
			return broadcast
		}
		for fault, fail := range map[string]func(c *five){
			"crashed": func(c *five) { c.Crash(1) },
			"cut off": func(c *five) { c.cut(1, 2, 3, 4, 5) },
			"deaf":    func(c *five) { c.eachFollower(func(p process.ID) { c.Cut(p, 1, true) }) },
			"mute":    func(c *five) { c.eachFollower(func(p process.ID) { c.Cut(1, p, true) }) },
		} {
			for seed := range uint64(sweep.Size(2, 20)) {
				now, before := failover(newFive(t, v, seed), fail), failover(newFive(t, plain, seed), fail)
				if fault == "deaf" { // The time-outs of its followers end one after the other.
					before += seasons.DefaultOptions().Omega.Interval
				}
				require.LessOrEqual(t, now, before, "%s, %s, seed %d", name, fault, seed)
			}
		}
	}
}

func (c *five) eachFollower(do func(p process.ID)) {
	for _, p := range c.All()[1:] {
		do(p)
	}
}

// failover is the virtual time until a follower's message is delivered after a fault of the leader.
func failover(c *five, fail func(c *five)) time.Duration {
	fail(c)
	since := c.Now()
	for delivered := c.broadcast(3); !*delivered; c.Step() {
		require.Less(c.t, c.Now()-since, time.Second)
	}
	return c.Now() - since
}
