package walk

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"paxon/kv"
	"paxon/node/nodetest"
	"paxon/process"
)

// This file has what both operators know of slow disks, and of bursts of long writes on them.

// Drains is the property of slow disks.
const Drains Property = "OW19 Drains"

const (
	// slowRate is the bytes a second of a slow disk. A low rate needs few bytes, and so little real time.
	// At half of it, a piece of the log would take so long that the disk counts as hung.
	slowRate = 160 << 10
	// burstBytes keep a slow disk busy for 19 s, which is longer than all time-outs of a process.
	burstBytes = 3 << 20
	// mostBursts bounds the bursts of a walk, so that a newcomer copies them within the operator's patience.
	mostBursts = 2
	// crashAfter is the time from the beginning of a burst to its power cut. Some writes are stored by then.
	crashAfter = 7 * time.Second
	// restTime is how long the disks must be nearly idle. A busy one finishes a piece of the log meanwhile.
	restTime = 2 * time.Second
)

// diskTime is the time in which a slow disk writes so many bytes.
func diskTime(bytes int) time.Duration { return time.Duration(bytes) * time.Second / slowRate }

// drainTime is the bound of OW19, from the beginning of a burst. A disk may have further bytes to write,
// such as snapshots.
func drainTime(burst Step, furtherBytes int) time.Duration {
	// A disk stores a write as a vote. It may store it again: in another leader's batch, or in a catch-up.
	copies := 2
	if burst.P != 0 {
		copies++ // The votes before the power cut may be in vain.
	}
	const election = longestWait
	return diskTime(copies*burstBytes+furtherBytes) + election + restTime
}

// slowWords describes a step on slow disks, and is empty for another one.
func (s Step) slowWords() string {
	switch {
	case s.Do == Throttle && s.P == 0:
		return fmt.Sprintf("all disks write %d bytes a second", slowRate)
	case s.Do == Throttle:
		return fmt.Sprintf("the disk of %v alone writes %d bytes a second", s.P, slowRate)
	case s.Do != Burst:
		return ""
	}
	words := fmt.Sprintf("send %d bytes at once, in %d writes", burstBytes, s.N)
	if s.P != 0 {
		words += fmt.Sprintf("; cut the power of %v after %v, and start it", s.P, crashAfter)
	}
	return words
}

// slowDisks makes a walk begin with a burst on slow disks, and lets it draw further ones. The first leader is
// p1.
func (d *drawer) slowDisks(s Setting) Setting {
	s.Bursts = true
	s.Retain = s.Retain && s.Subject != Broadcast // A short absence in a burst would leave a process behind.
	follower := process.ID(s.Founders)
	d.ahead = []Step{d.slowStep(Throttle, 1, follower), d.slowStep(Burst, 1, follower)}
	const share = 8 // Each of the two kinds comes once for so many other steps.
	d.urn = append(d.urn, slices.Repeat([]Kind{Throttle, Burst}, len(d.urn)/share)...)
	return s
}

// slowStep draws a Throttle or a Burst.
func (d *drawer) slowStep(kind Kind, leader, other process.ID) Step {
	s := Step{Do: kind, P: pick(d, 0, 0, leader, other)}
	if kind == Burst {
		s.N = pick(d, 3, 6, 24)
	}
	return s
}

// throttle makes the disk of one process the only slow one. With 0, all disks are slow.
func throttle(c *nodetest.Cluster, slow process.ID) {
	unthrottle(c)
	for _, id := range c.Processes() {
		if slow == 0 || slow == id {
			c.LimitDisk(id, slowRate)
		}
	}
}

func unthrottle(c *nodetest.Cluster) {
	for _, id := range c.Processes() {
		c.LimitDisk(id, 0)
	}
}

// setTo returns the change that gives a key a value.
func setTo(value []byte) func(kv.Item) (kv.Item, any) {
	return func(kv.Item) (kv.Item, any) { return kv.Item{Exists: true, Value: value}, nil }
}

// surge is the clients of a burst. Each sends one write, and waits for it until the bound of OW19.
type surge struct {
	step    Step
	ctx     context.Context
	cancel  context.CancelFunc
	clients sync.WaitGroup
	errs    []error // By client.
}

func newSurge(ctx context.Context, burst Step, bound time.Duration) *surge {
	ctx, cancel := context.WithTimeout(ctx, bound)
	return &surge{step: burst, ctx: ctx, cancel: cancel, errs: make([]error, burst.N)}
}

// send begins the write of a client at a process. The process that loses its power owes no answer.
func (s *surge) send(client int, at process.ID, write func(context.Context) error) {
	s.clients.Go(func() {
		if err := write(s.ctx); err != nil && at != s.step.P {
			s.errs[client] = fmt.Errorf("%v has not answered a write: %w", at, err)
		}
	})
}

// await waits for all clients, and returns one of their errors.
func (s *surge) await() error {
	s.clients.Wait()
	return cmp.Or(s.errs...)
}

// abandon interrupts the clients.
func (s *surge) abandon() {
	s.cancel()
	s.clients.Wait()
}

// awaitService waits until the disks rest, and a probe succeeds. It returns an error after the bound.
func (s *surge) awaitService(c *nodetest.Cluster, probe func() error) error {
	for {
		err := rests(c)
		if err == nil {
			err = probe()
		}
		if err == nil || s.ctx.Err() != nil {
			return err
		}
	}
}

// awaitRest waits until the disks have stored what their processes have copied of some bursts. A process is
// ready once it has these bytes in memory, but its next vote waits behind them. So a step that bounds the
// time of a write begins with this.
func awaitRest(c *nodetest.Cluster, bursts, snapshotBytes int) error {
	bound := time.Duration(bursts) * drainTime(Step{Do: Burst}, snapshotBytes)
	for begun := time.Now(); ; {
		err := rests(c)
		if err == nil || time.Since(begun) > bound {
			return err
		}
	}
}

// rests watches the disks for restTime. It returns an error if their bytes would fill a quarter of that time.
func rests(c *nodetest.Cluster) error {
	before := map[process.ID]int64{}
	for _, id := range c.Processes() {
		before[id] = c.Written(id)
	}
	time.Sleep(restTime)
	for _, id := range c.Processes() {
		written := c.Written(id)
		if busy := diskTime(int(written - before[id])); busy > restTime/4 {
			return fmt.Errorf("the disk of %v is still busy, and has written %d bytes in all", id, written)
		}
	}
	return nil
}
