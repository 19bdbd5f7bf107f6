package sim

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// The names of the properties of total order broadcast (package tob).
const (
	Termination = "TO1 Termination"
	Agreement   = "TO2 Agreement"
	Validity    = "TO3 Validity"
	TotalOrder  = "TO4 Total order"
	ClientOrder = "TO5 Client order"
)

// broadcastLog is what was broadcast, and the one sequence that all processes must deliver.
type broadcastLog struct {
	sent      map[string]*broadcast            // By payload: the first one that had it.
	waited    []*broadcast                     // Those for which an incarnation may still wait.
	orders    map[waiter]*order                // Of what each incarnation broadcast with its own client.
	batches   []register.Value                 // Delivered in instance 1, 2, …
	next      map[process.ID]register.Instance // That each process delivers next.
	sequences map[tob.Client]uint64            // Delivered last.
	carries   bool                             // See Carries.
	skippers  process.Derived[uint64]          // A bit for each process that has skipped instances.
}

// broadcast is one message that was broadcast, perhaps at several processes.
type broadcast struct {
	payload   string
	client    tob.Client // As in Observation.
	sequence  uint64
	twin      *broadcast // The next one with the same payload.
	rejected  bool       // Its process has not taken it. Known only if it has a sequence.
	named     bool       // It has a client of its own, which may expire.
	careless  bool       // Its client may use its sequence for another payload too.
	at        tob.Position
	delivered bool // By any process.
	expired   bool // A client was told that it never will be.
	waiting   []waiter
	order     *order // Nil for a named client.
	number    int    // In the order.
}

// order is how many messages an incarnation broadcast, and which of them was delivered last.
type order struct{ sent, delivered int }

// waiter is an incarnation of a process that broadcast a message and has no answer yet.
type waiter struct {
	process     process.ID
	incarnation process.Incarnation
}

func newBroadcastLog(n int) *broadcastLog {
	b := &broadcastLog{
		sent: map[string]*broadcast{}, next: map[process.ID]register.Instance{},
		sequences: map[tob.Client]uint64{}, orders: map[waiter]*order{},
	}
	for i := range n {
		b.next[process.ID(i+1)] = 1
	}
	return b
}

// where says at which position a message is delivered.
func (b *broadcast) where() string {
	if !b.delivered {
		return "never was"
	}
	return fmt.Sprintf("is at %v", b.at)
}

// taken reports whether another payload of a careless client is delivered under the sequence of a broadcast.
func (log *broadcastLog) taken(b *broadcast) bool {
	return b.careless && !b.delivered && log.sequences[b.client] >= b.sequence
}

// begun notes a broadcast.
func (log *broadcastLog) begun(o Observation) {
	b, last := log.observed(o)
	if b == nil {
		b = &broadcast{payload: o.Payload, named: o.Named, client: o.Client, sequence: o.Sequence}
		b.careless = o.careless
		if last == nil {
			log.sent[o.Payload] = b
		} else {
			last.twin = b
		}
	}
	w := waiter{o.Process, o.Incarnation}
	if !o.Named {
		log.ordered(b, w)
	}
	b.waiting = append(b.waiting, w)
	log.waited = append(log.waited, b)
}

// observed finds the broadcast of an observation. If there is none, last is the last one of its payload.
func (log *broadcastLog) observed(o Observation) (b, last *broadcast) {
	for b = log.sent[o.Payload]; b != nil && (b.client != o.Client || b.sequence != o.Sequence); b = b.twin {
		last = b
	}
	return b, last
}

// of finds the broadcast that a delivered message belongs to, nil if none had its payload. A process may
// rename its own client, so its messages of one payload count in the order of their broadcasts.
func (log *broadcastLog) of(m tob.Broadcast) *broadcast {
	first := log.sent[string(m.Payload)]
	own := tob.Client{Process: m.Client.Process, Incarnation: m.Client.Incarnation}
	var found *broadcast
	for b := first; b != nil; b = b.twin {
		switch {
		case b.named && b.client == m.Client && b.sequence == m.Sequence:
			return b
		case !b.named && b.client == own && !b.rejected && (found == nil || found.delivered):
			found = b
		}
	}
	return cmp.Or(found, first)
}

// ordered notes which of its own messages an incarnation broadcasts.
func (log *broadcastLog) ordered(b *broadcast, w waiter) {
	b.order = entry(log.orders, w)
	b.order.sent++
	b.number = b.order.sent
}

func (p *Properties) broadcastEnded(o Observation) {
	b, _ := p.broadcast.observed(o)
	if i := slices.Index(b.waiting, waiter{o.Process, o.Incarnation}); i >= 0 {
		b.waiting = slices.Delete(b.waiting, i, i+1)
	}
	p.checkOutcome(o.Process, b, o.Outcome)
}

func (p *Properties) checkOutcome(q process.ID, b *broadcast, o tob.Outcome) {
	switch o.Status {
	case tob.Delivered:
		if !b.delivered || b.at != o.Position {
			p.fail(Validity, "%v was told that %q is delivered at %v, but it %s",
				q, b.payload, o.Position, b.where())
		}
	case tob.Forgotten:
		if !b.delivered && !p.broadcast.taken(b) {
			p.fail(Validity, "%v was told that %q was delivered, but it never was", q, b.payload)
		}
	case tob.Taken:
		if !p.broadcast.taken(b) {
			p.fail(Validity, "%v was told that another message has taken the sequence of %q, but none has",
				q, b.payload)
		}
	case tob.Expired:
		b.expired = !b.delivered
		// Skipped instances may have forgotten the client.
		if !b.named && p.broadcast.skippers.Value>>q&1 == 0 {
			p.fail(Termination, "%v was told that %q expired, which is a message of its own", q, b.payload)
		}
	case tob.Full, tob.TooLarge, tob.Unsigned:
		b.rejected = b.sequence != 0
	case tob.Pending:
	}
}

// recovered notes from which instance on an incarnation of q delivers.
func (p *Properties) recovered(q process.ID, next register.Instance) {
	if before := p.broadcast.next[q]; next > before {
		p.fail(TotalOrder, "%v restarts as if all below L%d was delivered, but it had only delivered all "+
			"below L%d", q, next, before)
	}
	if p.broadcast.next[q] = next; p.stable != nil {
		delete(p.stable.at, q)
	}
}

// delivered checks a delivery against what others have delivered in the same instance, and if
// it is the first there, against what was delivered before.
func (p *Properties) delivered(q process.ID, l register.Instance, batch register.Value) {
	log := p.broadcast
	p.checks(TotalOrder)
	if l != log.next[q] {
		p.fail(TotalOrder, "%v delivers L%d, but L%d is next", q, l, log.next[q])
		return
	}
	if log.next[q]++; p.stable != nil {
		defer p.deliveredStable(q, batch) // A violation of the total order says more.
	}
	if int(l) <= len(log.batches) {
		if !bytes.Equal(log.batches[l-1], batch) {
			p.differ(TotalOrder, log.batches[l-1], batch, "%v delivers %s in L%d, where %s was delivered",
				q, tob.Describe(batch), l, tob.Describe(log.batches[l-1]))
		}
		return
	}
	log.batches = append(log.batches, batch)
	var offset uint32
	for message := range tob.Unpack(batch) {
		at := tob.Position{Instance: l, Offset: offset}
		if log.carries || p.byzantine.lies(message.Client.Process) {
			p.inSequence(q, message, at)
		} else {
			p.first(q, message, at)
		}
		offset++
	}
}

// first checks the first delivery of a message.
func (p *Properties) first(q process.ID, message tob.Broadcast, at tob.Position) {
	log := p.broadcast
	b := log.of(message)
	p.checks(Validity)
	switch {
	case p.byzantine.tolerated > 0 && !p.authentic(q, message, b, at):
		return
	case b == nil:
		p.fail(Validity, "%v delivers %q at %v, but no process broadcast it", q, message.Payload, at)
		return
	case b.delivered:
		p.fail(Validity, "%v delivers %q at %v, but it was already delivered at %v",
			q, message.Payload, at, b.at)
	case b.expired:
		p.fail(Validity, "%v delivers %q at %v, but its sender was told that it expired",
			q, message.Payload, at)
	}
	b.delivered, b.at = true, at
	if o := b.order; o != nil {
		if b.number <= o.delivered {
			p.fail(ClientOrder, "%v delivers %q at %v, after a message that was broadcast later",
				q, b.payload, at)
		}
		o.delivered = b.number
	}
	p.inSequence(q, message, at)
}

// inSequence checks that a message is the next one of its client.
func (p *Properties) inSequence(q process.ID, message tob.Broadcast, at tob.Position) {
	log := p.broadcast
	p.checks(ClientOrder)
	if last := log.sequences[message.Client]; message.Sequence != last+1 {
		p.fail(ClientOrder, "%v delivers message %d of client %v at %v after its message %d",
			q, message.Sequence, message.Client, at, last)
	}
	log.sequences[message.Client] = message.Sequence
}
