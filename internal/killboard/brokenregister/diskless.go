package brokenregister

import (
	"maps"
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/register/registertest"
	"paxon/retransmit"
	"paxon/seasons"
)

// disklessRecovery keeps its copies in memory. A restarted process merges the copies of a majority of others,
// and then answers again. So it loses a promise that the rest of the quorum has not given yet. The own part
// carries the copies.
func disklessRecovery() (registertest.Factory, seasons.Own) {
	registers := func(h seasons.Host, net links, c register.Config) register.Array {
		d := seasons.Meet[diskless](h)
		d.Array, d.net, d.config = register.NewCrashStop(net, c), net, c
		d.copies = inMemory{}
		if h.Incarnation == 1 {
			d.startAcceptor()
		}
		return d
	}
	return registers, seasons.OwnPart[transfer]{
		Name: "recovery", Messages: []transfer{{}}, Waiting: 2, // A request and an answer.
		New: func(h seasons.Host, net retransmit.Net[transfer]) seasons.Receiver[transfer] {
			r := &recovery{
				of: seasons.Meet[diskless](h), net: net, incarnation: h.Incarnation,
				answers: map[process.ID]retransmit.Ticket{},
			}
			if h.Incarnation > 1 {
				h.Clock.After(0, r.ask)
			}
			return r
		},
	}
}

// diskless is registers whose acceptor can start later than their proposer. The acceptor forgets nothing.
type diskless struct {
	register.Array                // The proposer.
	acceptor       register.Array // Nil during the recovery.
	copies         inMemory
	net            links
	config         register.Config
	waiting        []waitingRequest  // For the end of the recovery.
	next           register.Instance // Of Settle.
}

type waitingRequest struct {
	from    process.ID
	message register.Message
}

func (d *diskless) startAcceptor() {
	d.acceptor = register.New(d.net, d.copies, d.config)
	d.acceptor.Settle(d.next)
	for _, r := range d.waiting {
		d.acceptor.Receive(r.from, r.message)
	}
	d.waiting = nil
}

func (d *diskless) Settle(next register.Instance) {
	d.Array.Settle(next)
	d.next = next
	if d.acceptor != nil {
		d.acceptor.Settle(next)
	}
}

func (d *diskless) Receive(from process.ID, m register.Message) bool {
	switch m.(type) {
	case register.Read, register.Write:
		if d.acceptor != nil {
			return d.acceptor.Receive(from, m)
		}
		d.waiting = append(d.waiting, waitingRequest{from, m})
		return true
	}
	return d.Array.Receive(from, m)
}

// inMemory is a disk that a crash erases.
type inMemory map[uint64]register.Copy

func (m inMemory) Put(key uint64, c register.Copy, done func()) {
	m[key] = c
	done()
}

func (inMemory) Forget(uint64) {}

func (m inMemory) Stored(yield func(key uint64, c register.Copy) bool) {
	for _, key := range slices.Sorted(maps.Keys(m)) {
		if !yield(key, m[key]) {
			return
		}
	}
}

// transfer asks for the copies of a process, or answers with them.
type transfer struct {
	For    process.Incarnation // Of the process that asks.
	Answer bool
	Copies []keyedCopy
}

type keyedCopy struct {
	Key  uint64
	Copy register.Copy
}

type recovery struct {
	of          *diskless
	net         retransmit.Net[transfer]
	incarnation process.Incarnation
	heard       []process.ID
	answers     map[process.ID]retransmit.Ticket
}

func (r *recovery) ask() {
	for _, p := range r.net.All() {
		if p != r.net.Self() {
			r.net.SSend(p, transfer{For: r.incarnation})
		}
	}
}

// Receive ignores requests during the recovery. A majority never crashes, and that is enough to answer.
func (r *recovery) Receive(from process.ID, m transfer) bool {
	switch recovering := r.of.acceptor == nil; {
	case !m.Answer && !recovering:
		r.answer(from, m.For)
	case m.Answer && recovering && m.For == r.incarnation && !slices.Contains(r.heard, from):
		r.merge(from, m.Copies)
	}
	return true
}

func (*recovery) Restarted(process.ID) {}

func (r *recovery) answer(to process.ID, asking process.Incarnation) {
	m := transfer{For: asking, Answer: true}
	for key, c := range r.of.copies.Stored {
		m.Copies = append(m.Copies, keyedCopy{key, c})
	}
	r.net.Cancel(r.answers[to])
	r.answers[to] = r.net.SSend(to, m)
}

func (r *recovery) merge(from process.ID, copies []keyedCopy) {
	d := r.of
	for _, theirs := range copies {
		c := d.copies[theirs.Key]
		c.Read = c.Read.Max(theirs.Copy.Read)
		if c.Written.Less(theirs.Copy.Written) {
			c.Written, c.Value = theirs.Copy.Written, theirs.Copy.Value
		}
		d.copies[theirs.Key] = c
	}
	r.heard = append(r.heard, from)
	if len(r.heard) >= process.Majority(len(r.net.All())) {
		d.startAcceptor()
	}
}
