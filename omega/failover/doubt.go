package failover

import (
	"slices"

	"paxon/omega"
	"paxon/process"
)

// How followers find out that their leader has frozen. Here p1 leads, and a message waits at p3:
//
//	p3 → p1        no packet of p1 has come for about half of the patience: a ping, which p1 would answer
//	p3             none has come for the whole patience: it doubts p1
//	p3 → all       probe, which rallies the other followers
//	p2 → all       answer to p3, and a probe of its own
//	p3 → p2        answer
//	p2, p3 → all   a quorum has answered, and p1 has not within a second patience: p1 is silent
//	p2, p3         a quorum calls p1 silent: it is deposed (demerits.go)
//
// Any packet of the leader ends the doubt, so latency alone never deposes. Time is counted in ticks, and each
// tick arms the next. So a pause of the doubting process itself counts as one tick.
//
// A healthy leader is often silent: it waits for a distant quorum or a slow disk, or its WRITEs come through
// other followers. A ping is a probe of the leader alone. It finds that out with two packets, where a doubt
// takes two for each pair of processes.

const (
	// leastPatience is in ticks.
	leastPatience = 3
	// calmBeats is how many intervals with deliveries halve a doubled patience.
	calmBeats = 200
	// samples is how many answers of a new peer measure its distance, also if no request waits.
	samples = 4
	// fine is the unit of the noise in parts of a tick. The noise loses one part in fade with each interval.
	fine, fade = 256, 128
	// noisePeers is how many other followers measure the noise. One alone might be slow itself.
	noisePeers = 2
	// mostBackoff bounds the wait for a ping at 8 ticks, because a frozen leader is noticed that much later.
	mostBackoff = 3
	// The answer to a ping has half of the patience, which covers a usual one, and one part in jitter more.
	jitter = 16
)

// probeBits gives each incarnation higher numbers of probes than the one before. A peer repeats its last
// answer until it hears of a restart, and that answer must not count for a new probe.
const probeBits = 40

// doubt is what this process holds against its leader.
type doubt struct {
	ticking bool
	now     int // In ticks. It stands still while nothing is measured.
	quiet   int // The ticks since the last packet of the leader in which a request has waited.

	pinged bool // Since that packet.
	// A ping needs a silence of at least 2^backoff ticks. Each ping doubles that, and each interval halves
	// it. So a leader that is often silent gets up to three pings in a default interval.
	backoff int

	of      process.ID // The doubted leader, 0 if there is no doubt.
	since   int
	rallies bool // This process has begun the doubt.
	silent  bool

	left   int          // So many more pings and doubts may begin in this interval.
	waited bool         // A request has waited in this interval.
	probes uint64       // The number of the last probe.
	near   []process.ID // The other followers that measure the noise.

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
		d.quiet, d.pinged = 0, false
	}
	switch patience, ok := f.patience(); {
	case !ok || d.of != 0:
	case !d.pinged:
		f.ping(patience)
	case d.quiet > patience:
		f.beginDoubt(true)
	}
	f.judge()
	f.announce()
	if !d.silent && (waiting || d.of != 0) || gauging || f.probing() {
		f.arm()
	}
}

// ping probes the leader if that is due: so early that the answer can come before the patience ends.
func (f *Part) ping(patience int) {
	d := &f.doubt
	due := patience + 1 - patience/2 - patience/jitter
	if d.quiet < max(due, 1<<d.backoff) || d.left == 0 {
		return
	}
	if h, ok := f.Heartbeat(); ok {
		d.left--
		d.backoff = min(d.backoff+1, mostBackoff)
		d.pinged, d.quiet = true, due // The answer to a late ping gets its time too.
		f.probe(f.peer(f.trusted))
		f.sendTo(f.trusted, h, true)
	}
}

// patience is in ticks, and is spent twice: before the doubt, and for the answer. It follows the slowest
// recent answer of the quickest near follower. Of the leader only the quickest answer counts, or its limp
// would become normal. If the time-out is as good, or the links of the leader are full, ok is false.
func (f *Part) patience() (ticks int, ok bool) {
	noise, distance := -1, 0
	for _, p := range f.net.All() {
		switch o := f.speaker(p); {
		case o == nil:
		case p == f.trusted:
			distance = o.probes.distance
		case o.probes.answers == 0 || !slices.Contains(f.doubt.near, p):
		case noise < 0 || o.probes.noise < noise:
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
	d.of, d.rallies, d.silent = 0, false, false
	d.quiet, d.pinged = 0, false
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

// nearest returns the other followers with the quickest answers, at most noisePeers.
func (f *Part) nearest() []process.ID {
	others := slices.DeleteFunc(slices.Clone(f.net.All()), func(p process.ID) bool {
		o := f.speaker(p)
		return o == nil || p == f.trusted || o.probes.answers == 0
	})
	slices.SortStableFunc(others, func(p, q process.ID) int {
		return f.known(p).probes.distance - f.known(q).probes.distance
	})
	return others[:min(len(others), noisePeers)]
}

// ageDoubt precedes each regular heartbeat. That heartbeat probes new peers, and the nearest followers while
// requests wait. So the patience knows the noise of the present load before the first doubt. It probes the
// leader while a process tells of congestion.
func (f *Part) ageDoubt() {
	d := &f.doubt
	d.near = f.nearest()
	for _, p := range f.net.All() {
		o := f.speaker(p)
		if o == nil {
			continue
		}
		o.probes.noise -= (o.probes.noise + fade - 1) / fade
		sample := o.probes.answers < samples || d.waited && slices.Contains(d.near, p) ||
			p == f.trusted && f.anyCongestionTold()
		if f.founded && f.doubts() && d.of == 0 && o.probes.open == 0 && sample {
			f.probe(o)
		}
	}
	d.left, d.waited = mostDoubts, false
	d.backoff = max(d.backoff-1, 0)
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
