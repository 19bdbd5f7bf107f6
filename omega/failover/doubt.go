package failover

import (
	"paxon/omega"
	"paxon/process"
)

// How followers find out that their leader has frozen. Here p1 leads, and a message waits at p3:
//
//	p3             no packet of p1 has come for its patience: it doubts p1
//	p3 → all       probe, which rallies the other followers
//	p2 → all       answer to p3, and a probe of its own
//	p3 → p2        answer
//	p2, p3 → all   a quorum has answered, and p1 has not within a second patience: p1 is silent
//	p2, p3         a quorum calls p1 silent: it is deposed (demerits.go)
//
// Any packet of the leader ends the doubt, so latency alone never deposes. Time is counted in ticks, and each
// tick arms the next. So a pause of the doubting process itself counts as one tick.

const (
	// leastPatience is in ticks.
	leastPatience = 3
	// calmBeats is how many intervals with deliveries halve a doubled patience.
	calmBeats = 200
	// samples is how many answers of a new peer measure its distance, also if no request waits.
	samples = 4
	// fine is the unit of the noise in parts of a tick. The noise loses one part in fade with each interval.
	fine, fade = 256, 128
)

// probeBits gives each incarnation higher numbers of probes than the one before. A peer repeats its last
// answer until it hears of a restart, and that answer must not count for a new probe.
const probeBits = 40

// doubt is what this process holds against its leader.
type doubt struct {
	ticking bool
	now     int // In ticks. It stands still while nothing is measured.
	quiet   int // The ticks since the last packet of the leader in which a request has waited.

	of      process.ID // The doubted leader, 0 if there is no doubt.
	since   int
	rallies bool // This process has begun the doubt.
	silent  bool

	left   int    // So many more doubts may begin in this interval.
	waited bool   // A request has waited in this interval.
	probes uint64 // The number of the last probe.

	doublings int // Of the patience.
	calm      int // Intervals with deliveries since the last change of doublings.
	next      uint64
}

// probes measures how fast one incarnation answers.
type probes struct {
	open     uint64 // The last probe, if it has not answered that. Otherwise 0.
	timed    uint64 // The first of the probes that it has not answered, or 0.
	sent     int    // The tick of that one.
	heard    uint64 // Its own last probe.
	answers  int
	distance int // Its quickest answer, in ticks.
	noise    int // Its slowest recent answer, in fine parts of a tick.
}

// measure takes the ticks of an answer. Those of the leader do not count as noise.
func (p *probes) measure(took int, leads bool) {
	if p.answers == 0 || took < p.distance {
		p.distance = took
	}
	if !leads {
		p.noise = max(p.noise, took*fine)
	}
	p.timed, p.answers = 0, p.answers+1
}

// doubts reports whether this process deposes leaders at all. With Config.Alone there may be no quorum.
func (f *Part) doubts() bool {
	return f.config.Failover >= omega.ByDoubt && !f.config.Alone && f.hooks.Waiting != nil
}

// doubtable reports whether another process leads whose distance is known.
func (f *Part) doubtable() bool {
	o := f.speaker(f.trusted)
	return o != nil && o.probes.answers > 0 && f.doubts()
}

// waiting reports whether this process waits for a decision of a leader that it could doubt.
func (f *Part) waiting() bool { return f.doubtable() && f.hooks.Waiting() }

// Turn is called at the end of each turn of the event loop. Ticks run only while they measure something.
func (f *Part) Turn() {
	if !f.doubt.ticking && !f.doubt.silent && f.waiting() {
		f.arm()
	}
}

func (f *Part) arm() {
	if !f.doubt.ticking {
		f.doubt.ticking = true
		f.clock.After(f.config.Tick, f.tick)
	}
}

func (f *Part) tick() {
	d := &f.doubt
	d.ticking = false
	d.now++
	waiting, gauging := f.waiting(), f.gauge()
	if waiting {
		d.quiet, d.waited = d.quiet+1, true
	} else {
		d.quiet = 0
	}
	if patience, ok := f.patience(); ok && d.of == 0 && d.quiet > patience {
		f.beginDoubt(true)
	}
	f.judge()
	f.announce()
	if !d.silent && (waiting || d.of != 0) || gauging || f.probing() {
		f.arm()
	}
}

// patience is in ticks, and is spent twice: before the probe, and for the answer. It follows the slowest
// recent answer of the quickest other follower. Of the leader only the quickest answer counts, or its limp
// would become normal. If the time-out is as good, or the links of the leader are full, ok is false.
func (f *Part) patience() (ticks int, ok bool) {
	noise, distance := -1, 0
	for _, p := range f.net.All() {
		switch o := f.speaker(p); {
		case o == nil:
		case p == f.trusted:
			distance = o.probes.distance
		case o.probes.answers > 0 && (noise < 0 || o.probes.noise < noise):
			noise = o.probes.noise
		}
	}
	ticks = max(leastPatience, 2*noise/fine, 2*distance) << f.doubt.doublings
	return ticks, 2*ticks < f.timeout() && !f.congested()
}

// timeout is Config.Timeout in ticks.
func (f *Part) timeout() int { return int(f.config.Timeout / f.config.Tick) }

// beginDoubt probes all other processes, and reports whether it has. Only the first probe rallies the other
// followers, or the probes would echo for ever.
func (f *Part) beginDoubt(rallies bool) bool {
	d := &f.doubt
	h, ok := f.Heartbeat()
	if !ok || d.left == 0 {
		return false
	}
	d.left--
	d.of, d.since, d.rallies = f.trusted, d.now, rallies
	for _, p := range f.net.All() {
		if o := f.speaker(p); o != nil {
			f.probe(o)
		}
	}
	f.sendAll(h, true)
	return true
}

// acquit ends the doubt.
func (f *Part) acquit() {
	d := &f.doubt
	f.stale = f.stale || d.silent
	d.of, d.rallies, d.silent, d.quiet = 0, false, false, 0
}

// probe makes the next heartbeat to a peer ask for an answer at once.
func (f *Part) probe(o *peer) {
	f.doubt.probes++
	if o.probes.open = f.doubt.probes; o.probes.timed == 0 {
		o.probes.timed, o.probes.sent = o.probes.open, f.doubt.now
	}
	f.arm()
}

// probing reports whether an answer is being timed. One that takes longer than the time-out is not.
func (f *Part) probing() bool {
	for _, p := range f.net.All() {
		if o := f.speaker(p); o != nil && o.probes.timed != 0 && f.doubt.now-o.probes.sent < f.timeout() {
			return true
		}
	}
	return false
}

// exchangeProbes takes the answer that a heartbeat has, and answers its probe.
func (f *Part) exchangeProbes(from process.ID, o *peer) {
	s, p := o.standing, &o.probes
	if p.timed != 0 && s.Answer >= p.timed {
		took := min(f.doubt.now-p.sent+1, f.timeout())
		if p.measure(took, from == f.trusted); from == f.trusted {
			f.weigh(took < p.distance+slowTicks)
		}
	}
	if s.Answer == p.open {
		p.open = 0
	}
	if s.Probe <= p.heard {
		return
	}
	p.heard = s.Probe
	if s.Rallies && s.Doubts == f.trusted && f.doubt.of == 0 && f.doubtable() && f.beginDoubt(false) {
		return
	}
	if h, ok := f.Heartbeat(); ok && o.answered < mostAnswers {
		o.answered++
		f.sendTo(from, h, true)
	}
}

// judge calls the doubted leader silent, and deposes it, as soon as each is due.
func (f *Part) judge() {
	d := &f.doubt
	if d.of == 0 {
		return
	}
	patience, ok := f.patience()
	answered := func(o *peer) bool { return o.speaks && o.probes.open == 0 }
	switch {
	case !ok:
		f.acquit()
	case !d.silent && d.now-d.since >= patience && f.quorum(answered):
		d.silent, f.stale = true, true
	}
	if d.silent && f.quorum(func(o *peer) bool { return o.standing.Silent && o.standing.Doubts == d.of }) {
		f.depose(d.of)
	}
}

// quorum reports whether this process and those that agree could decide without the leader.
func (f *Part) quorum(agrees func(o *peer) bool) bool {
	voters := f.givenRoster().Voters
	var some []process.ID
	for _, p := range voters {
		if o := f.known(p); p == f.net.Self() || p != f.trusted && o != nil && !f.Suspects(p) && agrees(o) {
			some = append(some, p)
		}
	}
	return f.hooks.Enough.Both(voters, some)
}

// ageDoubt precedes each regular heartbeat. That heartbeat probes new peers, and all while requests wait. So
// the patience knows the noise of the present load before the first doubt. It probes the leader while a
// process tells of congestion.
func (f *Part) ageDoubt() {
	d := &f.doubt
	for _, p := range f.net.All() {
		o := f.speaker(p)
		if o == nil {
			continue
		}
		o.probes.noise -= (o.probes.noise + fade - 1) / fade
		sample := o.probes.answers < samples || d.waited && p != f.trusted ||
			p == f.trusted && f.congestionTold(samples+1)
		if f.founded && f.doubts() && d.of == 0 && o.probes.open == 0 && sample {
			f.probe(o)
		}
	}
	d.left, d.waited = mostDoubts, false
	if d.doublings == 0 || f.hooks.Progress == nil {
		return
	}
	if next := f.hooks.Progress().Next; next != d.next { // Only deliveries pay for depositions.
		if d.next, d.calm = next, d.calm+1; d.calm >= calmBeats {
			d.doublings, d.calm = d.doublings-1, 0
		}
	}
}

// double follows the deposition of the leader.
func (f *Part) double() {
	if d := &f.doubt; 2*leastPatience<<d.doublings < f.timeout() {
		d.doublings, d.calm = d.doublings+1, 0
	}
}
