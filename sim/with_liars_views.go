package sim

import (
	"time"

	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/byzantine"
	"paxon/tob"
)

// timely is the most that a message or an operation on a disk takes without counting as a fault.
const timely = time.Millisecond

// timed is a driver that tells its world of each fault. So a schedule is judged as the run that it came from.
type timed struct {
	Driver
	world *World
}

func (d timed) Message(from, to process.ID, packet retransmit.Packet) []time.Duration {
	arrivals := d.Driver.Message(from, to, packet)
	if len(arrivals) == 0 {
		d.world.disturb(0, from, to)
	}
	for _, delay := range arrivals {
		if delay > timely {
			d.world.disturb(delay, from, to)
		}
	}
	return arrivals
}

func (d timed) Disk(p process.ID) time.Duration {
	delay := d.Driver.Disk(p)
	if delay > timely {
		d.world.disturb(delay, p)
	}
	return delay
}

// disturb notes a fault of a process or a link that ends after a time. A fault of a liar is just another lie.
func (w *World) disturb(length time.Duration, at ...process.ID) {
	if bitsOf(at)&w.liars == 0 {
		w.disturbed = max(w.disturbed, w.now+length, 1)
	}
}

// viewMonitor checks the properties of a Byzantine variant that speak of time or of disks.
type viewMonitor struct {
	*Monitor
	times omega.Config
	idle  register.Instance // Limits.ClientIdle.
	// A process that lags by more than far can hold up the leader. The leader is at most 6 windows beyond the
	// checkpoint, and a process signs after every 2.
	far register.Instance

	view  process.View  // The highest one that a correct process has entered.
	since time.Duration // When the first one did.
	// waiting is since when a client has waited at a process for its next delivery.
	waiting map[patient]*patience
	decided map[decision]bool // For marks.
	// delivered is when each process has delivered each instance, and latest is its last delivery.
	delivered map[decision]time.Duration
	latest    map[process.ID]Observation
	// The leader has decided messages without a pause from busy until served.
	busy, served time.Duration
	spam         bool // These messages include some of a liar that has flooded.
	// The last times of a long backlog: any, and one of the leader with spam. Each is 0 before.
	backlog, flood time.Duration
	// lag is the least one of each process, from its last delivery within a time-out of a fault on.
	lag map[process.ID]register.Instance
}

type decision struct {
	process  process.ID
	instance register.Instance
}

type patient struct {
	process process.ID
	client  tob.Client
}

type patience struct {
	since    time.Duration
	view     process.View      // The highest one then.
	next     register.Instance // The one that the process was to deliver then.
	messages int
}

// watchViews wraps a variant so that the monitor sees the views of its processes.
func (m *Monitor) watchViews(v seasons.Variant, o seasons.Options) seasons.Variant {
	m.views = &viewMonitor{
		Monitor: m, times: o.Omega, view: 1, waiting: map[patient]*patience{}, decided: map[decision]bool{},
		idle: register.Instance(o.Limits.ClientIdle), delivered: map[decision]time.Duration{},
		latest: map[process.ID]Observation{}, lag: map[process.ID]register.Instance{},
		far: 4 * register.Instance(o.Limits.Window),
	}
	regular := v.Omega
	v.Omega = func(
		h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks,
	) omega.Part {
		parts, changed := byzantine.Of(h), hooks.Changed
		hooks.Changed = func() {
			changed()
			if parts.Registers != nil && !m.world.Lies(net.Self()) {
				m.views.entered(net.Self(), parts.Registers.View())
			}
		}
		return regular(h, net, c, hooks)
	}
	return v
}

// punctual reports whether the times of the run mean anything. In a Session, timers fire by hand.
func (r *viewMonitor) punctual() bool { return r.config != nil && r.verdict == nil }

// entered checks BL.
func (r *viewMonitor) entered(p process.ID, v process.View) {
	r.seen.checks(Tenure)
	if v <= r.view {
		return
	}
	leader := r.view.Leader(r.world.all)
	switch {
	case v > r.view+1:
		r.fail(Tenure, "%v enters view %d, but no correct process has been in view %d", p, v, v-1)
	case r.secure():
		r.fail(Tenure, "%v leaves view %d, but its leader %v is correct, and only liars have been "+
			"faulty since %v", p, r.view, leader, max(r.world.disturbed, r.backlog))
	case r.world.Lies(leader):
		r.world.lies.make(LiarDeposed)
	}
	r.view, r.since = v, r.world.now
}

// secure reports whether the highest view must last. Its leader is correct, and it began a time-out after the
// last fault, so that no correct process has a reason to wish for the next one.
func (r *viewMonitor) secure() bool {
	w := r.world
	leader, disturbed := r.view.Leader(w.all), max(w.disturbed, r.backlog)
	return r.punctual() && !w.Lies(leader) && w.Host(leader).up &&
		r.quorumWithout(func(process.ID) bool { return false }) &&
		(disturbed == 0 || disturbed+r.timeout() <= r.since)
}

// quorumWithout reports whether n − f correct processes are up, apart from some.
func (r *viewMonitor) quorumWithout(some func(process.ID) bool) bool {
	faulty := 0
	for _, h := range r.world.hosts {
		if r.world.Lies(h.id) || !h.up || some(h.id) {
			faulty++
		}
	}
	return faulty <= r.seen.byzantine.tolerated
}

// catchesUp follows a delivery. The catch-up after a fault is a backlog too, while the next checkpoint needs
// a process that is far behind. Only a new least lag of the delivering process counts, so the backlog ends.
func (r *viewMonitor) catchesUp(p process.ID) {
	w, top := r.world, r.seen.byzantine.decided
	behind := func(q process.ID) bool { return r.latest[q].Instance+r.far < top }
	switch lag := top - min(top, r.latest[p].Instance); {
	case w.disturbed > 0 && w.now <= w.disturbed+r.timeout():
		r.lag[p] = lag
	case lag < r.lag[p]:
		if r.lag[p] = lag; !r.quorumWithout(behind) {
			r.backlog = w.now
		}
	}
}

// finish marks a run that ends in a view which must last. It does nothing for nil.
func (r *viewMonitor) finish() {
	if r != nil && r.secure() {
		r.world.lies.make(LeaderSecure)
	}
}

// timeout is the longest that a process waits for the leader of the highest view. It counts whole heartbeats,
// and the first one may come at once.
func (r *viewMonitor) timeout() time.Duration {
	t := min(r.times.Timeout+time.Duration(r.view-1)*r.times.Increase, r.times.MaxTimeout)
	return (t + 2*r.times.Interval - 1).Truncate(r.times.Interval)
}

// see takes an observation of a correct process.
func (r *viewMonitor) see(o Observation) {
	if r.world.Marks != nil {
		r.mark(o)
	}
	switch o.Kind {
	case Broadcast:
		key := patient{o.Process, o.Client}
		if w := r.waiting[key]; w == nil || w.messages == 0 {
			next := r.latest[o.Process].Instance + 1
			r.waiting[key] = &patience{since: r.world.now, view: r.view, next: next}
		}
		r.waiting[key].messages++
	case BroadcastEnds:
		r.ended(o, r.waiting[patient{o.Process, o.Client}])
	case Deliver:
		r.latest[o.Process], r.delivered[decision{o.Process, o.Instance}] = o, r.world.now
		r.catchesUp(o.Process)
		if o.Process == r.view.Leader(r.world.all) && len(o.Value) > 0 {
			r.serves(o.Value)
		}
	case ReturnPropose: // The messages of expired clients take the leader's time too, and are not delivered.
		if o.OK && o.Process == r.view.Leader(r.world.all) && len(o.Value) > len(tob.Noop()) {
			r.serves(o.Value)
		}
	case Other:
		if n, is := o.Of.(Noted); is {
			r.seen.certified(o.Process, n.Fact, "fsynced", func(q process.ID) register.Instance {
				h := r.world.Host(q).History
				return h.first + register.Instance(h.forced)
			})
		}
	case InvokeRead, ReturnRead, InvokeWrite, ReturnWrite, InvokePropose, Recovered:
	}
}

// serves notes that a correct leader decides a batch. A backlog that outlasts the time-out may end its view,
// because the other processes cannot tell it from censorship. A message may reach the leader three heartbeats
// late.
func (r *viewMonitor) serves(batch register.Value) {
	now := r.world.now
	if now-r.served > r.times.Interval/2 {
		r.busy, r.spam = now, false
	}
	for s := tob.Scan(batch); r.world.flooded && !r.spam && s.Next(); {
		r.spam = r.world.Lies(s.Message().Client.Process)
	}
	if r.served = now; now-r.busy >= r.timeout()-3*r.times.Interval {
		if r.backlog = now; r.spam {
			r.flood = now
		}
	}
}

// ended checks the bound of BT: two time-outs for each lying leader since the client's last delivery. The
// bound does not hold for a client that waited during the backlog of a flood.
func (r *viewMonitor) ended(o Observation, w *patience) {
	if w.messages--; o.Outcome.Status == tob.Full || o.Outcome.Status == tob.TooLarge {
		return
	}
	lying := 0
	for v := w.view; v <= r.view; v++ {
		if r.world.Lies(v.Leader(r.world.all)) {
			lying++
		}
	}
	if r.punctual() && r.world.disturbed == 0 && (r.flood == 0 || r.flood < w.since) {
		since := max(w.since, startsWithin)
		took, most := r.world.now-since, 2*time.Duration(max(1, lying))*r.timeout()
		if from, until, is := r.outrun(o, w); is && lying > 0 {
			took = max(from-since, r.world.now-max(until, since))
		}
		if took > most {
			r.fail(ByzantineTermination, "%v waited %v for %q: expected at most %v, with %d lying "+
				"leaders and no other fault", o.Process, took, o.Payload, most, lying)
		}
		if lying > 0 && w.view < r.view {
			r.world.lies.make(DeliveredInTime)
		}
	}
	w.since, w.view, w.next = r.world.now, r.view, r.latest[o.Process].Instance+1
}

// outrun reports whether a message has outlived its client, after it had waited for more than half of
// Limits.ClientIdle. BT does not bound the time from that half until the message got its last name. It bounds
// the time before, and the time after.
func (r *viewMonitor) outrun(o Observation, w *patience) (from, until time.Duration, is bool) {
	latest, half, at := r.latest[o.Process], w.next+r.idle/2, o.Outcome.Position
	if o.Outcome.Status != tob.Delivered || at.Instance != latest.Instance || len(latest.Value) == 0 {
		return 0, 0, false
	}
	for s, offset := tob.Scan(latest.Value), uint64(0); s.Next(); offset++ {
		if born := s.Message().Client.Born; offset == uint64(at.Offset) && born > half {
			return r.delivered[decision{o.Process, half}], r.delivered[decision{o.Process, born - 1}], true
		}
	}
	return 0, 0, false
}

// undelivered finds a correct process that is up, and has not delivered an instance that was decided.
func (m *Monitor) undelivered() (process.ID, bool) {
	for _, p := range m.world.all {
		if m.seen.broadcast.next[p] <= m.seen.byzantine.decided && m.counts(p) {
			return p, true
		}
	}
	return 0, false
}
