package failover

import (
	"slices"
	"time"

	"paxon/process"
)

// On a full link the bytes of the leader come in bursts, with gaps longer than the patience. Its uplink is
// shared, so one follower may hear nothing while another one receives. A probe may also wait behind a long
// FORWARD. So no process doubts while a process tells of congestion. The time-out still runs.
//
// That process may only have a thin line of its own, on which the bytes are seconds old. So its word does not
// outweigh what a quorum sees. A follower stops believing it while the leader answers that follower promptly.
// And its bytes prolong the time-out of the others only while no quorum is without any.

const (
	// slowTicks is for how many ticks a packet must be incomplete to be slow. Each further tick adds as many
	// ticks of congestion. So one long message suspends the doubt briefly, and a full link for good.
	slowTicks = 2
	// longestBurst is the most bytes that a network delivers in one piece.
	longestBurst = 64 << 10
	// thinByte is the time for a byte on a link that has not shown to be faster: 20 Mbit/s.
	thinByte = 400 * time.Nanosecond
)

// congestion is what this process sees of the links of the leader.
type congestion struct {
	ticks int // For so long it calls them full.
	// Its last heartbeat to all has called them so. That one or a later answer has.
	toldAll, toldAny bool
	// The bytes of the leader's values in this tick, in this interval, and in the one before.
	burst, lately, before int
	receives              bool // A piece of a packet of the leader has come in this interval.
}

func (c *congestion) endInterval() { c.before, c.lately, c.receives = c.lately, 0, false }

// Arriving tells that bytes of a packet have come, and that its rest is missing. They count as life.
func (f *Part) Arriving(p process.ID) {
	f.Detector.Arriving(p)
	if o := f.speaker(p); o != nil {
		incomplete := max(o.incomplete, 1)
		f.Alive(p)
		f.congestion.receives = f.congestion.receives || p == f.trusted
		if o.incomplete = incomplete; p == f.trusted || f.trusted == f.net.Self() {
			f.arm()
		}
	}
}

// Carried tells that a packet with a value of so many bytes has come. Its sender may now be silent while the
// same value goes to the other processes.
func (f *Part) Carried(p process.ID, bytes int) {
	if c := &f.congestion; p == f.trusted && f.doubtable() {
		c.burst, c.lately = min(c.burst+bytes, longestBurst), c.lately+bytes
		f.arm()
	}
}

// gauge follows the congestion at each tick. It reports whether it needs another tick.
func (f *Part) gauge() (again bool) {
	c, leads := &f.congestion, f.trusted == f.net.Self()
	slow, asked := false, leads
	for _, p := range f.net.All() {
		o := f.speaker(p)
		if o != nil && o.incomplete > 0 && (leads || p == f.trusted) {
			o.incomplete++
			again, slow = true, slow || o.incomplete > slowTicks
		}
		asked = asked || o != nil && o.standing.Doubts != 0
	}
	if c.ticks = max(c.ticks-1, 0); slow {
		c.ticks = min(c.ticks+1+slowTicks, f.timeout())
	}
	// The gap after a burst is at most that of a thin link, and twice that of the recent rate.
	gap := min(time.Duration(c.burst*(len(f.net.All())-1))*thinByte,
		time.Duration(2*c.burst)*f.config.Interval/time.Duration(max(c.lately+c.before, 1)))
	if c.burst = 0; gap > leastPatience*f.config.Tick {
		c.ticks = max(c.ticks, int(gap/f.config.Tick))
	}
	// A process that does not doubt yet learns of the congestion from the answer to its probe.
	f.stale = f.stale || c.ticks > 0 && asked && !c.toldAll || c.ticks == 0 && c.toldAny
	return again || c.ticks > 0
}

// congested reports whether this process sees congestion, or believes another one that tells of it.
func (f *Part) congested() bool {
	return f.congestion.ticks > 0 || f.congestionTold(samples)
}

// congestionTold reports whether a process tells of congestion, against fewer prompt answers of the leader.
func (f *Part) congestionTold(answers int) bool {
	return slices.ContainsFunc(f.net.All(), func(p process.ID) bool {
		o := f.speaker(p)
		return o != nil && o.standing.Congested && o.refuted < answers
	})
}

// weigh takes an answer of the leader, or a change of leader. A prompt answer speaks against a full uplink.
func (f *Part) weigh(prompt bool) {
	for _, o := range f.peers {
		if o != nil && prompt && o.standing.Congested {
			o.refuted = min(o.refuted+1, samples)
		} else if o != nil {
			o.refuted = 0
		}
	}
}

// hearCongestion takes the flags of a heartbeat.
func (f *Part) hearCongestion(o *peer) {
	if !o.standing.Congested {
		o.refuted = 0
	}
	starves := func(o *peer) bool { return !o.standing.Receives || o.trusts != f.trusted }
	if !starves(o) && !f.quorum(starves) {
		f.Detector.Arriving(f.trusted)
	}
}
