package register

import (
	"cmp"
	"fmt"
	"slices"

	"paxon/process"
	"paxon/retransmit"
)

// Copy is what one process keeps of one register (Figs. 5 and 12), and all that stable storage has of it.
type Copy struct {
	Read    Round // The highest round read, which is promised: lower rounds are refused.
	Written Round // The round of Value.
	Value   Value // The value written last, ⊥ at first.
	// Permitted is the permission that the write of round Written got. A repeated WRITE gets the same
	// (trap 13, docs/traps.md).
	Permitted bool
}

// refuses reports whether the copy c of instance l has seen a higher round than k, and which.
func (r *Registers) refuses(l Instance, c *copyState, k Round) (higher Round, refused bool) {
	higher = c.Read.Max(c.Written)
	if r.config.Promised != nil {
		higher = higher.Max(r.config.Promised(l))
	}
	return higher, k.Less(higher)
}

// copyState is a copy, and the last answer that it gave to each process, for as long as it may be sent
// again.
type copyState struct {
	Copy
	stored  bool     // Some value of the copy is durable, so the copy may have acknowledged one.
	answers []answer // In ascending order of the processes.
}

type answer struct {
	to      process.ID
	round   Round
	toWrite bool // The answer is to the WRITE of round, not to the READ before it.
	attempt uint64
	ticket  retransmit.Ticket
}

// after reports whether a answers a later operation than o, or a later attempt of the same one.
func (a answer) after(o answer) bool {
	switch {
	case a.round != o.round:
		return before(o.round, a.round)
	case a.toWrite != o.toWrite:
		return a.toWrite
	}
	return a.attempt > o.attempt
}

func (r *Registers) copyOf(l Instance) *copyState {
	c := r.copies[l]
	if c == nil {
		c = &copyState{}
		r.copies[l] = c
	}
	return c
}

// onRead is "on [READ,k] from p_j" (Fig. 5, Fig. 12).
func (r *Registers) onRead(from process.ID, m Read) {
	c := r.copyOf(m.Instance)
	if m.Round == c.Written {
		return // A late duplicate: the write of this round, which followed the read, is done.
	}
	if higher, refused := r.refuses(m.Instance, c, m.Round); refused {
		r.answer(from, NackRead{m.Instance, m.Round, higher, m.Attempt})
		return
	}
	c.Read = m.Round
	ack := AckRead{m.Instance, m.Round, c.Written, c.Value, m.Attempt}
	r.store.put(m.Instance, c.Copy, func() { r.answer(from, ack) })
}

// onWrite is "on [WRITE,k,v] from p_j" (Fig. 5, Fig. 12).
func (r *Registers) onWrite(from process.ID, m Write) {
	c := r.copyOf(m.Instance)
	if higher, refused := r.refuses(m.Instance, c, m.Round); refused {
		r.answer(from, NackWrite{m.Instance, m.Round, higher, m.Attempt})
		return
	}
	if m.Round != c.Written {
		c.Permitted = r.permits(m.Instance, c)
	}
	c.Written, c.Value = m.Round, m.Value
	ack := AckWrite{m.Instance, m.Round, c.Permitted, m.Attempt}
	r.store.put(m.Instance, c.Copy, func() {
		c.stored = true
		r.answer(from, ack)
	})
}

// permits reports whether a write of instance l gets permission (Fig. 20). It is called before the write is
// done. The copy must have no value in l yet, and must not have seen any round in l + W.
//
// So a copy permits at most one write of l. As quorums meet, at most one process may write l + W without a
// read.
func (r *Registers) permits(l Instance, c *copyState) bool {
	if !r.config.Permission || !c.Written.IsZero() {
		return false
	}
	next := r.copies[l+r.config.WindowAt(l)]
	return next == nil || next.Read.IsZero() && next.Written.IsZero()
}

// answer s-sends an answer, unless the copy is silent or the instance was settled meanwhile. The answer
// given before to the same process is cancelled, because its operation has ended. An answer to an operation
// that began before that one is not sent.
func (r *Registers) answer(to process.ID, m Message) {
	c := r.copies[m.instance()]
	if silent, _ := r.config.silent(m.instance()); c == nil || m.instance() < r.next || silent {
		return
	}
	i, found := slices.BinarySearchFunc(c.answers, to, func(a answer, to process.ID) int {
		return cmp.Compare(a.to, to)
	})
	if !found {
		c.answers = slices.Insert(c.answers, i, answer{to: to})
	}
	last, given := c.answers[i], answer{to, m.round(), isToWrite(m), m.attempt(), retransmit.Ticket{}}
	if last.after(given) {
		return
	}
	r.net.Cancel(last.ticket)
	given.ticket = r.net.SSend(to, m)
	c.answers[i] = given
}

func isToWrite(m Message) bool {
	switch m.(type) {
	case AckWrite, NackWrite:
		return true
	}
	return false
}

// before reports whether a process used round k before its round o. Numbers grow within an incarnation, and
// start again in the next.
func before(k, o Round) bool {
	return cmp.Or(cmp.Compare(k.Incarnation, o.Incarnation), cmp.Compare(k.Number, o.Number)) < 0
}

func (r *Registers) cancelAnswers(c *copyState) {
	for _, a := range c.answers {
		r.net.Cancel(a.ticket)
	}
	c.answers = nil
}

// String is the form of the copy in traces.
func (c Copy) String() string {
	return fmt.Sprintf("copy(read=%v,written=%v,%v)", c.Read, c.Written, c.Value)
}
