package register

import (
	"slices"

	"paxon/process"
	"paxon/retransmit"
)

// operations is the register of one instance as this process operates on it, with at most one operation in
// flight.
type operations struct {
	array    *Registers
	instance Instance

	request Message // READ or WRITE of the attempt in flight, nil if none.
	done    func(v Value, ok bool, higher Round)
	tickets []retransmit.Ticket // By position among the members.
	acks    []process.ID        // The members that have acknowledged the request.
	best    AckRead             // Of the answers to READ, one with the highest write round.

	permitted bool // All acknowledgements of the write so far gave permission.
}

// Read is read(k): ask all copies, wait for a quorum, and return the value of the highest write round.
func (o *operations) Read(k Round, done func(v Value, ok bool, higher Round)) {
	o.begin(Read{o.instance, k, 0}, done)
}

// Write is write(k, v): ask all copies, and wait for a quorum.
func (o *operations) Write(k Round, v Value, done func(ok bool, higher Round)) {
	o.begin(Write{o.instance, k, v, 0}, func(_ Value, ok bool, higher Round) { done(ok, higher) })
}

// members are the processes that hold copies of the register.
func (o *operations) members() []process.ID { return o.array.config.Members(o.instance) }

// Permitted reports whether all copies that acknowledged the last committed write gave permission.
func (o *operations) Permitted() bool { return o.permitted }

// Cancel ends the operation in flight.
func (o *operations) Cancel() {
	o.stop()
	o.request, o.done = nil, nil
}

// stop ends the attempt in flight: its requests are not sent again, and its answers no longer count.
func (o *operations) stop() {
	for i, t := range o.tickets {
		o.array.net.Cancel(t)
		o.tickets[i] = retransmit.Ticket{}
	}
	o.acks, o.best = o.acks[:0], AckRead{}
}

func (o *operations) begin(request Message, done func(v Value, ok bool, higher Round)) {
	o.Cancel()
	o.array.highest = max(o.array.highest, o.instance)
	o.done = done
	o.ask(request)
}

// ask s-sends the request of an attempt to all members.
func (o *operations) ask(request Message) {
	o.request, o.permitted = request, true
	members := o.members()
	o.tickets = slices.Grow(o.tickets, len(members))[:len(members)]
	for i, p := range members {
		o.tickets[i] = o.array.net.SSend(p, request)
	}
}

// onAnswer takes an answer of the copy at from, if it is to the attempt in flight.
func (o *operations) onAnswer(from process.ID, m Message) {
	if o.request == nil || m.round() != o.request.round() ||
		m.attempt() != o.request.attempt() ||
		slices.Contains(o.acks, from) || !slices.Contains(o.members(), from) {
		return
	}
	_, reading := o.request.(Read)
	switch m := m.(type) {
	case AckRead:
		if reading {
			o.acked(from, m)
		}
	case AckWrite:
		if !reading {
			o.permitted = o.permitted && m.Permitted
			o.acked(from, AckRead{})
		}
	case NackRead:
		if reading {
			o.finish(nil, false, m.Higher)
		}
	case NackWrite:
		if !reading {
			o.finish(nil, false, m.Higher)
		}
	}
}

func (o *operations) acked(from process.ID, m AckRead) {
	o.acks = append(o.acks, from)
	if o.best.Written.Less(m.Written) {
		o.best = m
	}
	if _, reading := o.request.(Read); o.array.config.enough(o.instance, reading, o.members(), o.acks) {
		o.report(reading) // For the explanation of a violation.
		o.finish(o.best.Value, true, Round{})
	}
}

// report tells Config.Counted the quorum of the operation in flight.
func (o *operations) report(reading bool) {
	if counted := o.array.config.Counted; counted != nil {
		counted(Count{Instance: o.instance, Round: o.request.round(), Reading: reading, Acked: o.acks})
	}
}

func (o *operations) finish(v Value, ok bool, higher Round) {
	done := o.done
	o.Cancel()
	done(v, ok, higher)
}

// resend sends the request again to a member that has restarted and has not answered. Before its crash it
// may have received the request, and acknowledged the packet, without making the copy durable.
func (o *operations) resend(p process.ID) {
	i := slices.Index(o.members(), p)
	if o.request == nil || i < 0 || slices.Contains(o.acks, p) {
		return
	}
	o.array.net.Cancel(o.tickets[i])
	o.tickets[i] = o.array.net.SSend(p, o.request)
}

// newAttempt starts the operation in flight again. Answers to the earlier attempts do not count.
func (o *operations) newAttempt() {
	if o.request == nil {
		return
	}
	o.stop()
	switch m := o.request.(type) {
	case Read:
		m.Attempt++
		o.ask(m)
	case Write:
		m.Attempt++
		o.ask(m)
	}
}
