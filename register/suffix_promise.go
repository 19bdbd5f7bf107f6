package register

import (
	"cmp"
	"fmt"

	"paxon/process"
	"paxon/retransmit"
)

// Promise is the one record of a Suffix: all copies from the instance From on refuse rounds below Round.
type Promise struct {
	From  Instance
	Round Round
}

// String is the form of the promise in traces.
func (p Promise) String() string { return fmt.Sprintf("promise(L%d,%v)", p.From, p.Round) }

// asker is the latest request of a process, and the answer to it.
type asker struct {
	request ReadAll
	answer  retransmit.Ticket
}

// Promised is the round that this acceptor has promised for instance l by READALL, zero if there is none.
func (s *Suffix) Promised(l Instance) Round {
	if l < s.promise.From {
		return Round{}
	}
	return s.promise.Round
}

// onReadAll promises a round. The new promise replaces the old one, so it must cover the instances of both:
// trap Q29 (docs/traps.md).
func (s *Suffix) onReadAll(from process.ID, m ReadAll) {
	last := s.askers[from].request
	if m.From == 0 || cmp.Or(m.Round.Compare(last.Round), cmp.Compare(m.From, last.From)) <= 0 {
		return // A duplicate, or a request that has ended. Its answer would displace the current one.
	}
	s.net.Cancel(s.askers[from].answer)
	s.askers[from] = asker{request: m}
	if m.Round.Less(s.promise.Round) {
		s.answer(from, m, NackReadAll{m, s.promise.Round})
		return
	}
	s.promise = Promise{min(m.From, cmp.Or(s.promise.From, m.From)), m.Round}
	ack := func() { s.answer(from, m, AckReadAll{m, s.copies.unused()}) }
	if s.disk == nil {
		ack()
		return
	}
	s.disk.Put(0, s.promise, ack)
}

// answer s-sends an answer, unless the process has asked again or restarted meanwhile.
func (s *Suffix) answer(to process.ID, request ReadAll, m SuffixMessage) {
	if s.askers[to] == (asker{request: request}) {
		s.askers[to] = asker{request, s.net.SSend(to, m)}
	}
}

// settling is registers that remember how far they are settled.
type settling struct {
	Array
	next Instance
}

func (a *settling) Settle(next Instance) {
	a.next = max(a.next, next)
	a.Array.Settle(next)
}

func (a *settling) Forget(below Instance) {
	a.next = max(a.next, below)
	a.Array.Forget(below)
}

// unused is the instance from which on no copy was ever read or written. A settled instance counts as used:
// after a restart, Highest knows nothing of the votes that were forgotten.
func (a *settling) unused() Instance { return max(a.Highest()+1, a.next) }
