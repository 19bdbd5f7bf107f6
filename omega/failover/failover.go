package failover

import (
	"slices"

	"paxon/omega"
	"paxon/process"
)

const (
	// mostNews is how often a process tells its news between two regular heartbeats.
	mostNews = 16
	// mostDoubts is how often it pings the leader or begins to doubt in that time. Each sends a probe.
	mostDoubts = 8
	// mostAnswers is how many probes of one peer it answers at once in that time. That covers two intervals
	// of the peer. More arrive after a pause, and the next heartbeat answers them.
	mostAnswers = 2 * (mostDoubts + 1)
	// MostEarly bounds the early heartbeats to one peer between two regular ones.
	MostEarly = mostNews + mostDoubts + mostAnswers
)

// Part is Ω with failover, at one process.
type Part struct {
	*omega.Detector
	net    process.Net[omega.Heartbeat]
	clock  process.Clock
	config omega.Config
	hooks  omega.Hooks // As they were given.

	peers   []*peer // By ID − 1, also for this process. Nil where nothing is known.
	trusted process.ID
	left    Departure // Of the process that this one has trusted before.

	// founded says that this process has seen a first leader with a follower. Until then it tells no news and
	// sends no probes. A new cluster would otherwise elect each process as it becomes fit.
	founded bool

	news  int  // So many more times it may tell its news in this interval.
	stale bool // Its Standing has changed since it has told them.
	told  struct {
		fit    bool
		trusts process.ID
	}

	resignation resignation
	doubt       doubt
	congestion  congestion
	probation   int // The regular heartbeats since this process was deposed.
}

// peer is what this process knows of another one.
type peer struct {
	record   Record // It outlasts a restart of the peer.
	deposed  bool   // The record has changed since the peer last began to be trusted here.
	answered int    // Its probes that this process has answered at once, in this interval.
	life
}

// life is what this process knows of one incarnation.
type life struct {
	incarnation process.Incarnation
	speaks      bool // Its heartbeats have a Standing.
	standing    Standing
	fit         bool
	trusts      process.ID
	hints       hints
	probes      probes
	incomplete  int // 1 more than the ticks for which its next packet has been arriving, or 0.
	refuted     int // The leader's prompt answers in a row while it tells of congestion, up to samples.
}

// New makes the part of one process, with its Detector. It does nothing before Start.
func New(
	net process.Net[omega.Heartbeat], clock process.Clock, incarnation process.Incarnation,
	config omega.Config, hooks omega.Hooks,
) *Part {
	config.Tick = config.EffectiveTick()
	f := &Part{net: net, clock: clock, config: config, hooks: hooks}
	f.doubt.probes = uint64(incarnation-1) << probeBits
	hooks.Send, hooks.Demerits, hooks.Roster, hooks.Changed = f.send, f.demerits, f.roster, f.changed
	if hooks.Subscribe != nil {
		hooks.Subscribe = func(changed func()) {
			f.hooks.Subscribe(func() {
				f.reconfigured()
				changed()
			})
		}
	}
	hooks.Built = nil // This part has the methods of its Detector.
	f.Detector = omega.New(net, clock, incarnation, config, hooks)
	if f.hooks.Built != nil {
		f.hooks.Built(f)
	}
	return f
}

// known returns what is known of a process, or nil.
func (f *Part) known(p process.ID) *peer {
	if p == 0 || int(p) > len(f.peers) {
		return nil
	}
	return f.peers[p-1]
}

// peer returns what is known of a process of Net.All.
func (f *Part) peer(p process.ID) *peer {
	for len(f.peers) < int(p) {
		f.peers = append(f.peers, nil)
	}
	if f.peers[p-1] == nil {
		f.peers[p-1] = &peer{}
	}
	return f.peers[p-1]
}

// speaker returns another process on the trust list that has this part, or nil.
func (f *Part) speaker(p process.ID) *peer {
	if o := f.known(p); o != nil && o.speaks && !f.Suspects(p) {
		return o
	}
	return nil
}

// givenRoster is the roster before this part changes it.
func (f *Part) givenRoster() omega.Roster {
	if f.hooks.Roster == nil {
		return omega.Roster{Voters: f.net.All(), Leads: true}
	}
	return f.hooks.Roster()
}

// roster is the roster for the Detector. A deposed process is not preferred.
func (f *Part) roster() omega.Roster {
	r := f.givenRoster()
	r.Leads = r.Leads && !f.resignation.given
	if f.demerits(r.Preferred) > 0 {
		r.Preferred = 0
	}
	return r
}

// Receive takes a heartbeat.
func (f *Part) Receive(from process.ID, h omega.Heartbeat) {
	s, speaks := ParseStanding(h.Extra(Extra))
	var o *peer
	if from != f.net.Self() && slices.Contains(f.net.All(), from) {
		o = f.meet(from, h)
		o.speaks, o.standing, o.fit, o.trusts = speaks, s, h.Fit, h.Trusts
		f.Alive(from)
		f.revive(from, o)
		f.merge(s.Records)
		f.hearCongestion(o)
	}
	if s.Early {
		f.ReceiveEarly(from, h)
	} else {
		f.Detector.Receive(from, h)
	}
	if o != nil {
		f.exchangeProbes(from, o)
		f.judge()
		f.announce()
	}
}

// meet returns the sender of a heartbeat. Of a new incarnation nothing is known but its record.
func (f *Part) meet(from process.ID, h omega.Heartbeat) *peer {
	o := f.peer(from)
	if int(from) <= len(h.Epochs) && h.Epochs[from-1] > o.incarnation {
		o.hints.cancel()
		o.life = life{incarnation: h.Epochs[from-1]}
		if f.config.Alone { // A false hint would make a second leader at once.
			o.hints.grace = f.config.Increase
		}
	}
	return o
}

// changed follows a change of Trusted.
func (f *Part) changed() {
	if f.trusted != 0 {
		f.left = Departure{f.trusted, f.seen(f.trusted)}
	}
	if f.trusted, _ = f.Trusted(); f.trusted != 0 {
		f.peer(f.trusted).deposed = false
	}
	f.acquit()
	f.weigh(false)
	if f.hooks.Changed != nil {
		f.hooks.Changed()
	}
	f.announce()
}

// announce sends an early heartbeat if the last one is out of date. Otherwise an election by a majority would
// wait for the next interval.
func (f *Part) announce() {
	f.founded = f.founded || f.followed()
	if f.news == 0 || !f.stale && (!f.founded || f.told.trusts == f.trusted && f.told.fit == f.Fit()) {
		return
	}
	if h, ok := f.Heartbeat(); ok {
		f.send(h, true)
	}
}

// followed reports whether a process trusts itself, and another one trusts it too, by their heartbeats.
func (f *Part) followed() bool {
	trusts := func(p process.ID) process.ID {
		if p == f.net.Self() {
			return f.told.trusts
		}
		if o := f.known(p); o != nil {
			return o.trusts
		}
		return 0
	}
	return slices.ContainsFunc(f.net.All(), func(p process.ID) bool {
		return trusts(p) != p && trusts(p) != 0 && trusts(trusts(p)) == trusts(p)
	})
}

// send is omega.Hooks.Send.
func (f *Part) send(h omega.Heartbeat, early bool) {
	switch {
	case !early:
		f.news = mostNews
		f.ageDoubt()
	case f.news == 0:
		return
	default:
		f.news--
	}
	f.sendAll(h, early)
	if !early {
		f.congestion.endInterval()
		f.serveProbation()
	}
}

// sendAll sends a heartbeat to all other processes.
func (f *Part) sendAll(h omega.Heartbeat, early bool) {
	f.told.fit, f.told.trusts, f.stale = h.Fit, h.Trusts, false
	f.congestion.toldAll, f.congestion.toldAny = f.congestion.ticks > 0, false
	for _, p := range f.net.All() {
		if p != f.net.Self() {
			f.sendTo(p, h, early)
		}
	}
}

// sendTo adds the Standing to a heartbeat, and sends it. A process without this part ranks by epochs alone.
// So a process that its demerits hold back tells such a one that it is not fit.
func (f *Part) sendTo(p process.ID, h omega.Heartbeat, early bool) {
	o, self := f.peer(p), f.net.Self()
	if !early {
		o.answered = 0
	} else if f.hooks.Healthy != nil && !f.hooks.Healthy() { // The Detector asks only once in an interval.
		return
	}
	s := Standing{
		Early: early, Resigned: f.resignation.given, Doubts: f.doubt.of, Silent: f.doubt.silent,
		Rallies: f.doubt.rallies, Probe: o.probes.open, Answer: o.probes.heard, Left: f.left,
		Records: f.records(), Congested: f.congestion.ticks > 0,
	}
	s.Receives = f.congestion.receives && (s.Congested || f.anyCongestionTold())
	f.congestion.toldAny = f.congestion.toldAny || s.Congested
	h.Extras = append(slices.Clip(h.Extras), omega.Extra{Of: Extra, Bytes: s.Bytes()})
	h.Fit = h.Fit && (o.speaks || f.demerits(self) == 0 || h.Trusts == self)
	f.net.Send(p, h)
}

// WhyLeft is why a former leader is not trusted any more. The others may have noticed that first.
func (f *Part) WhyLeft(former process.ID) omega.Cause {
	cause := f.seen(former)
	if cause == omega.Outranked && f.left.Process == former {
		cause = f.left.Cause
	}
	for _, p := range f.net.All() {
		o := f.speaker(p)
		if cause == omega.Outranked && o != nil && o.trusts != former && o.standing.Left.Process == former {
			cause = o.standing.Left.Cause
		}
	}
	return cause
}

// seen is what this process itself holds against another one, or against itself.
func (f *Part) seen(p process.ID) omega.Cause {
	self, o := p == f.net.Self(), f.known(p)
	if o == nil {
		o = &peer{}
	}
	switch {
	case self && f.resignation.given, o.standing.Resigned:
		return omega.Resigned
	case o.hints.obeyed:
		return omega.Disconnected
	case o.deposed && f.demerits(p) > 0:
		return omega.Silent
	case f.Suspects(p):
		return omega.TimedOut
	case self && !f.Fit(), !self && !o.fit:
		return omega.Unfit
	}
	return omega.Outranked
}
