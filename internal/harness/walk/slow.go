package walk

import (
	"fmt"
	"slices"
	"time"

	"paxon/node/nodetest"
	"paxon/process"
)

// This file has slow disks, and bursts of long writes on them.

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

// awaitRest precedes a step. If that bounds the time of a write, it waits until the disks have stored what
// their processes have copied of the bursts. A process is ready once it has these bytes in memory, but its
// next vote waits behind them.
func (o *operator) awaitRest(s Step) {
	if o.throttled && s.is(Burst, Cycle, Leftover, Contend) {
		bound := time.Duration(o.bursts) * drainTime(Step{Do: Burst}, o.snapshotBytes())
		demand(Drains, persist(bound, 0, func() error { return rests(o.cluster) }), "without a load")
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
