package survey

import (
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
	covered int // So many reads of queue were called before the last survey or no-op began.
	poll    poll
	busy    bool // BEGIN or a no-op is in flight, or a survey that no quorum has answered.
	asking  bool // It is such a survey.
	ticking bool // The timer runs.

	issue func() // Publishes a pass. Nil without Publish.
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

// Immediate is the result of a Read that need not wait: this process holds the lease, and has delivered all
// instances below next. It sends nothing and sets no timer. Its result counts only for reads that were called
// before it (trap A5).
func (r *Reads) Immediate() (next register.Instance, ok bool) {
	l, holds := r.leased()
	return l, holds && l <= r.broadcast.Next()
}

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
		if from == r.net.Self() && r.busy && !r.asking {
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
		r.count()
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
	if r.covered = 0; r.asking {
		r.busy, r.asking = false, false
	}
	r.schedule()
}

// schedule sends BEGIN if reads wait for it. They cannot join a survey in flight: its answers may be older
// than their calls.
func (r *Reads) schedule() {
	if !r.busy && r.covered < len(r.queue) {
		r.busy = true
		r.net.Send(r.net.Self(), Begin{})
	}
}

// begin finds an instance for all reads that wait. It looks at the lease after their calls (trap A5).
func (r *Reads) begin() {
	l, holds := r.leased()
	if !holds {
		r.inquire()
		return
	}
	r.reissue()
	r.cover()
	r.busy = false
	r.bound(l, r.broadcast.Next())
}

func (r *Reads) leased() (l register.Instance, holds bool) {
	if r.parts.Lease == nil {
		return 0, false
	}
	return r.parts.Lease.Undecided()
}

// cover makes the next result count for all reads that wait, and ends the last survey.
func (r *Reads) cover() {
	r.covered = len(r.queue)
	r.poll.begin(r.broadcast.Next())
}

// inquire begins a survey, or broadcasts a no-op. The next tick repeats a no-op that has failed.
func (r *Reads) inquire() {
	if r.ignorant() {
		r.busy = false // The next tick tries again.
		return
	}
	r.cover()
	if r.method == ByOrder || r.unanswerable() {
		r.busy = r.broadcastNoOp().Status == tob.Pending
		return
	}
	r.busy, r.asking = true, true
	r.ask()
	m := r.poll.request
	r.parts.Surveyor.Survey(m.From, func(held register.Held) { r.onHeld(r.net.Self(), Held{m.ID, held}) })
}

func (r *Reads) broadcastNoOp() tob.Outcome {
	if r.retrofitted {
		return r.broadcastSkipped()
	}
	return r.broadcast.Broadcast(nil, r.onOutcome)
}

// ask sends SURVEY to the other members that have not answered.
func (r *Reads) ask() {
	var m Message = r.poll.request // Made once, not for each process.
	for _, p := range r.poll.config.Members(r.poll.request.From) {
		if _, answered := r.poll.find(p); !answered && p != r.net.Self() {
			r.net.Send(p, m)
		}
	}
}

// onHeld also takes the answers after the first quorum. They may prove a lower instance undecided.
func (r *Reads) onHeld(from process.ID, m Held) {
	if r.method == BySurvey && (r.asking || r.covered > 0) && r.poll.add(from, m) {
		r.count()
	}
}

func (r *Reads) count() {
	l := r.poll.undecided()
	if l == unknown {
		return
	}
	if r.asking {
		r.busy, r.asking = false, false
	}
	r.bound(l, r.broadcast.Next())
}

func (r *Reads) onOutcome(o tob.Outcome) {
	r.busy = false
	if o.Status == tob.Delivered { // An image may end a no-op without a position.
		r.bound(o.Position.Instance+1, o.Position.Instance+1)
	}
}

// bound gives the covered reads an instance that was undecided after their calls. The next survey does not
// wait for their return.
func (r *Reads) bound(l, delivered register.Instance) {
	for i := r.covered - 1; i >= 0 && r.queue[i].next > l; i-- {
		r.queue[i].next = l
	}
	r.release(delivered)
	r.schedule()
}

// release ends the reads that need only instances below next.
func (r *Reads) release(next register.Instance) {
	for r.covered > 0 && r.queue[0].next <= next {
		first := r.queue[0]
		r.queue[0] = read{}
		r.queue = r.queue[1:]
		r.covered--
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
	case r.asking && r.unanswerable(): // The survey has begun before that was known.
		r.asking = false
		r.inquire()
	case r.asking:
		r.ask()
	case !r.busy && len(r.queue) > 0:
		r.inquire()
	}
	r.arm()
}
