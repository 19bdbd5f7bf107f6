package flawed

import (
	"slices"
	"time"

	"paxon/consensus/votes"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/fast"
	"paxon/sim"
)

// collision is a run that a script steers by losing messages. A message or an fsync takes a millisecond, and
// a crash loses the fsyncs in flight. A batch of a lower process is the lesser value.
type collision struct {
	*sim.World
	monitor *sim.Monitor
	losses  []func(from, to process.ID, m process.Message) bool
}

// newCollision starts n processes, and waits until p1 leads.
func newCollision(v seasons.Variant, n int) *collision {
	c := &collision{}
	c.World = sim.NewWorld(n, c)
	c.monitor = sim.NewMonitor(c.World)
	c.Build = c.monitor.Build(v, seasons.DefaultOptions())
	for _, p := range c.All() {
		c.Start(p)
	}
	c.pass(time.Second)
	return c
}

func (c *collision) Message(from, to process.ID, packet retransmit.Packet) []time.Duration {
	for _, lost := range c.losses {
		if lost(from, to, packet.Body) {
			return nil
		}
	}
	return []time.Duration{time.Millisecond}
}

func (*collision) Disk(process.ID) time.Duration { return time.Millisecond }
func (*collision) Survives(process.ID, int) int  { return 0 }

// loseAll loses the messages of type M from a process: those to the receivers given, or else all.
func loseAll[M any](c *collision, sender process.ID, receivers ...process.ID) {
	c.losses = append(c.losses, func(from, to process.ID, m process.Message) bool {
		_, is := m.(M)
		return is && from == sender && (receivers == nil || slices.Contains(receivers, to))
	})
}

// offer makes processes broadcast at the same time. Each gets its own offer first, then the others in order.
func (c *collision) offer(by ...process.ID) {
	for _, p := range by {
		running, _ := c.Host(p).Actor().(*seasons.Process)
		payload := "of " + p.String()
		c.Call(p, func() { running.TOB().Broadcast([]byte(payload), c.monitor.Broadcast(p, payload, false)) })
	}
}

func (c *collision) pass(d time.Duration) { c.Until(c.Now() + d) }

// end lets the run go on for a while, and returns its first violation.
func (c *collision) end() *sim.Violation {
	c.pass(2 * time.Second)
	return c.monitor.Violation()
}

// hiddenQuorum has three of four acceptors choose the offer of p2. One of them, p3, is not heard and is
// suspected. So the recovery sees two votes for the chosen value, and one for the loser's.
func hiddenQuorum(loser process.ID) func(v seasons.Variant) *sim.Violation {
	return func(v seasons.Variant) *sim.Violation {
		c := newCollision(v, 4)
		loseAll[any](c, 3)
		c.pass(time.Second)
		c.offer(2, loser)
		return c.end()
	}
}

// stalledRecovery is hiddenQuorum with a recovery that only p1 accepts before it restarts. The next leader
// reads that vote, and sees that its round has chosen nothing.
func stalledRecovery(v seasons.Variant) *sim.Violation {
	c := newCollision(v, 4)
	loseAll[any](c, 3)
	loseAll[register.Write](c, 1)
	c.pass(time.Second)
	c.offer(2, 1)
	c.pass(20 * time.Millisecond)
	c.Crash(1)
	c.Start(1)
	return c.end()
}

// forgottenVote crashes p3 during the fsync of a classic vote, which makes a quorum with that of p1. Then p1
// stays down, and the others end the instance.
func forgottenVote(v seasons.Variant) *sim.Violation {
	c := newCollision(v, 3)
	loseAll[any](c, 1, 2)
	c.offer(1)
	c.pass(4500 * time.Microsecond) // READ, fsync, ackREAD, WRITE, and half an fsync.
	c.Crash(1)
	c.Crash(3)
	c.Start(3)
	return c.end()
}

// secondVote crashes p3 during the fsync of its vote. Then p2, which has heard of no offer, makes its own.
func secondVote(v seasons.Variant) *sim.Violation {
	c := newCollision(v, 3)
	loseAll[any](c, 1, 2)
	loseAll[any](c, 3, 2)
	c.offer(3)
	c.pass(time.Millisecond / 2)
	c.Crash(3)
	c.Start(3)
	c.pass(100 * time.Millisecond)
	c.offer(2)
	return c.end()
}

// twoCoordinators has p1 and p3 vote x, and p2 and p4 vote y. The leader p1 recovers, gets x chosen and
// crashes. Its successor p2 has heard the votes y x y, which promise the round of p1.
func twoCoordinators(v seasons.Variant) *sim.Violation {
	c := newCollision(v, 4)
	loseAll[fast.Offer](c, 1, 4)
	loseAll[votes.Vote](c, 1)
	loseAll[register.Write](c, 1, 2)
	loseAll[register.AckWrite](c, 3, 1)
	c.offer(1, 2)
	c.pass(20 * time.Millisecond)
	c.Crash(1)
	return c.end()
}
