package survey

import (
	"slices"
	"time"

	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/tob"
)

// Method is how a process finds the instance that a read waits for.
type Method string

// The methods.
const (
	ByLease  Method = "lease"  // No message: this process holds the lease.
	BySurvey Method = "survey" // A quorum read: one round trip to the copies, or reads of the shared disks.
	ByOrder  Method = "order"  // The broadcast of an empty payload.
)

// Reads is the linearizable reads of one process. Its methods belong to the event loop.
type Reads struct {
	// Lacks reports whether a process is known to answer no surveys of Retrofit. Reads go through the order
	// while a member does not. It may be nil.
	Lacks func(p process.ID) bool

	net       process.Net[Message]
	clock     process.Clock
	patience  time.Duration // Between two ticks.
	broadcast *tob.TOB
	parts     *seasons.Reading // Zero if no survey is sound.
	method    Method           // BySurvey or ByOrder.
	// retrofitted says that the part comes from Retrofit.
	retrofitted bool

	queue   []read // In the order of the calls, and so in ascending order of next.
	memory  process.Derived[[]read]
	polls   polls
	pause   pause
	busy    bool // BEGIN or a no-op is in flight.
	asking  bool // No quorum has answered the last survey.
	ticking bool // The timer of tick runs.

	gatherers []func() // See Gather.
	issue     func()   // Publishes a pass. Nil without Publish.
}

type read struct {
	next register.Instance // The lowest instance that is known to have been undecided at the call.
	done func(next register.Instance)
}

// Read calls done later, on the event loop. The instances below next contain all that any process had
// delivered before the call. By then this process has delivered or installed them, if it keeps the history.
//
// Reads return in the order of their calls. A read cannot be cancelled, and takes 16 bytes while it waits.
// The caller bounds their number.
func (r *Reads) Read(done func(next register.Instance)) {
	r.queue = process.Push(r.queue, &r.memory, read{unknown, done})
	r.schedule()
	r.arm()
}

// Gather is for a caller that keeps reads back until its last Read has returned, so that they share one.
// If the next survey waits no longer for that return, it calls begin, which may call Read in time for it.
func (r *Reads) Gather(begin func()) { r.gatherers = append(r.gatherers, begin) }

// Immediate is the result of a Read that need not wait: this process holds the lease, and has delivered all
// instances below next. It sends nothing and sets no timer. Its result counts only for reads that were called
// before it (trap A5).
func (r *Reads) Immediate() (next register.Instance, ok bool) {
	l, holds := r.leased()
	return l, holds && l <= r.broadcast.Next()
}

// Surveying reports whether reads wait for a survey, or for the instances that it has found.
func (r *Reads) Surveying() bool { return r.method == BySurvey && len(r.queue) > 0 }

// Method is the method that a read would take now.
func (r *Reads) Method() Method {
	if _, holds := r.leased(); holds {
		return ByLease
	}
	return r.method
}

// Receive takes a message. It rejects none.
func (r *Reads) Receive(from process.ID, m Message) bool {
	switch m := m.(type) {
	case Begin:
		if from == r.net.Self() && r.busy {
			r.begin()
		}
	case Survey:
		if r.parts.Surveyor != nil {
			r.parts.Surveyor.Survey(m.From, func(held register.Held) { r.net.Send(from, Held{m.ID, held}) })
		}
	case Held:
		r.onHeld(from, m)
	}
	return true
}

// Restarted asks again. It also counts again, because Winter needs fewer answers after a restart.
func (r *Reads) Restarted(process.ID) {
	if r.asking {
		r.ask()
		r.count(r.polls.open)
	}
}

// reconfigured makes all reads begin again. Their instances may have been counted among the wrong members.
// No read has returned on such a count: a configuration is delivered before its first instance.
func (r *Reads) reconfigured() {
	if r.method != BySurvey {
		return
	}
	for i := range r.queue {
		r.queue[i].next = unknown
	}
	r.polls.open = nil
	r.resume()
}

// schedule sends BEGIN if reads wait for it. They cannot join an open survey: its answers may be older than
// their calls.
func (r *Reads) schedule() {
	if !r.busy && !r.pause.lasts && r.polls.covered() < len(r.queue) {
		r.busy = true
		r.net.Send(r.net.Self(), Begin{})
	}
}

// resume ends the pause, because no survey is open.
func (r *Reads) resume() {
	r.asking = false
	r.pause.end()
	r.schedule()
}

// overdue ends the pause, although surveys are open.
func (r *Reads) overdue() {
	r.pause.end()
	for _, begin := range r.gatherers {
		begin()
	}
	r.schedule()
}

// begin finds an instance for all reads that wait. It looks at the lease after their calls (trap A5).
func (r *Reads) begin() {
	r.busy = false
	if r.pause.lasts || r.polls.covered() == len(r.queue) {
		return
	}
	l, holds := r.leased()
	if holds {
		r.reissue()
		r.polls.begin(r.broadcast.Next(), len(r.queue))
		r.asking = false
		r.bound(l, r.broadcast.Next())
	} else {
		r.inquire(len(r.queue))
	}
	if len(r.polls.open) == 0 {
		return
	}
	r.pause.begin(r.polls.last())
	if !r.pause.quick && (holds || r.overlaps()) {
		r.pause.limit(r.polls.open, r.overdue)
	}
}

// overlaps reports whether another survey may begin beside the last one. There is room for one no-op only,
// and a survey of shared disks, which asks no other process, would end the one before it.
func (r *Reads) overlaps() bool {
	other := func(p process.ID) bool { return p != r.net.Self() }
	return r.asking && slices.ContainsFunc(r.members(), other)
}

// members are those that the last survey asks.
func (r *Reads) members() []process.ID { return r.polls.config.Members(r.polls.request.From) }

func (r *Reads) leased() (l register.Instance, holds bool) {
	if r.parts.Lease == nil {
		return 0, false
	}
	return r.parts.Lease.Undecided()
}

// inquire begins a survey, or broadcasts a no-op, for the first reads of the queue. The next tick repeats a
// no-op that has failed.
func (r *Reads) inquire(reads int) {
	if r.ignorant() {
		return // The next tick tries again.
	}
	r.polls.begin(r.broadcast.Next(), reads)
	r.asking = r.method == BySurvey && !r.unanswerable()
	if !r.asking {
		r.busy = r.broadcastNoOp().Status == tob.Pending
		return
	}
	r.ask()
	m := r.polls.request
	r.parts.Surveyor.Survey(m.From, func(held register.Held) { r.onHeld(r.net.Self(), Held{m.ID, held}) })
}

func (r *Reads) broadcastNoOp() tob.Outcome {
	if r.retrofitted {
		return r.broadcastSkipped()
	}
	return r.broadcast.Broadcast(nil, r.onOutcome)
}

// ask sends the last SURVEY to the other members that have not answered it.
func (r *Reads) ask() {
	var m Message = r.polls.request // Made once, not for each process.
	for _, p := range r.members() {
		if _, answered := r.polls.last().find(p); !answered && p != r.net.Self() {
			r.net.Send(p, m)
		}
	}
}

// onHeld also takes the answers after the first quorum. They may prove a lower instance undecided.
func (r *Reads) onHeld(from process.ID, m Held) {
	if r.method == BySurvey {
		r.count(r.polls.add(from, m))
	}
}

func (r *Reads) count(surveys []poll) {
	for _, s := range surveys {
		if l := r.polls.undecided(s); l != unknown {
			r.asking = r.asking && s.number != r.polls.request.ID.Number
			r.lower(s.end-r.polls.returned, l)
		}
	}
	r.release(r.broadcast.Next())
}

func (r *Reads) onOutcome(o tob.Outcome) {
	r.busy = false
	if o.Status == tob.Delivered { // An image may end a no-op without a position.
		r.bound(o.Position.Instance+1, o.Position.Instance+1)
	}
}

// bound gives all reads that have begun an instance that was undecided after their calls.
func (r *Reads) bound(l, delivered register.Instance) {
	r.lower(r.polls.covered(), l)
	r.release(delivered)
	r.schedule()
}

// lower lets the first reads of the queue wait for no instance from l on.
func (r *Reads) lower(reads int, l register.Instance) {
	for i := reads - 1; i >= 0 && r.queue[i].next > l; i-- {
		r.queue[i].next = l
	}
}

// release ends the reads that need only instances below next.
func (r *Reads) release(next register.Instance) {
	for len(r.polls.open) > 0 && r.queue[0].next <= next {
		first := r.queue[0]
		r.queue[0] = read{}
		r.queue = r.queue[1:]
		r.polls.drop()
		if len(r.polls.open) == 0 {
			r.resume()
		}
		first.done(first.next)
	}
}

func (r *Reads) arm() {
	if !r.ticking && len(r.queue) > 0 {
		r.ticking = true
		r.clock.After(r.patience, r.tick)
	}
}

// tick repeats a SURVEY that may be lost. It also surveys again for reads that wait for a delivery. The value
// that they wait for may have been lost in a crash, and then no leader completes its instance.
func (r *Reads) tick() {
	r.ticking = false
	switch {
	case r.busy:
	case r.asking && !r.unanswerable(): // The survey may have begun before that was known.
		r.ask()
	case len(r.polls.open) > 0:
		r.inquire(r.polls.covered()) // Later reads keep to the pause, which bounds the open surveys.
	}
	r.schedule()
	r.arm()
}
