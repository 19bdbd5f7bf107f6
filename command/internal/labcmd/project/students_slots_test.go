//go:build long || hunt

package project

import (
	"maps"
	"slices"
)

// slots is a Paxos for each slot, without a leader. Its correct styles are these words:
//
//	rounds   Each slot counts its ballots anew.
//	tells    An acceptor that knows the decision answers with it.
//	strict   An acceptor promises a ballot only once.
//	silent   It sends no refusal.
//	learners It tells all processes what it accepts.
//	tick     A request waits for the next time-out.
//	shares   A request goes to all processes.
//	resends  A time-out repeats the last message, unless there is a higher ballot.
type slots struct {
	*student
	acceptors map[int]note // By slot. Term is the promise, and Entries has the accepted value.
	top       map[int]int  // The highest ballot.
	heard     map[item]map[int]bool
	log       []item
	asked     note // The Prepare or Accept under way.
	best      item
	votes     []int
}

func (s *slots) start(records []note) {
	s.role = leading // Each process gets its own requests.
	s.acceptors, s.top, s.heard = map[int]note{}, map[int]int{}, map[item]map[int]bool{}
	for _, m := range records {
		switch {
		case m.Type == "Chosen":
			s.log = append(s.log, m.Entries...)
			s.deliver(m.Entries[0].Value)
		case m.Type == "Slot":
			if s.on["accepted-not-read"] {
				m.Entries = nil
			}
			s.acceptors[m.At] = m
		case !s.on["ballot-not-read"]:
			s.saw(m.At, m.Term)
		}
	}
}

// saw notes a ballot, and returns the highest.
func (s *slots) saw(slot, ballot int) int {
	if !s.on["rounds"] {
		slot = 0
	}
	s.top[slot] = max(s.top[slot], ballot)
	return s.top[slot]
}

func (s *slots) spread(m note) {
	for p := range s.n {
		s.send(p+1, m)
	}
}

func (s *slots) beat() { s.others(func(p int) { s.send(p, note{Type: "Have", At: len(s.log)}) }) }

func (s *slots) offer(values []item) {
	if s.on["shares"] && len(values) > 0 {
		s.others(func(p int) { s.send(p, note{Type: "Share", Entries: values}) })
	}
	if len(values) > 0 && s.asked.Type == "" && !s.on["tick"] {
		s.campaign()
	}
}

func (s *slots) campaign() {
	slot := len(s.log)
	if m := s.asked; s.on["resends"] && m.Type != "" && m.Term == s.saw(slot, 0) {
		s.durable("ballot-before-fsync", func() { s.spread(m) })
		return
	}
	values := slices.Concat(s.mine, s.acceptors[slot].Entries)
	if len(values) == 0 {
		return
	}
	ballot := (s.saw(slot, 0)/10+1)*10 + s.id
	if s.on["ballot-without-id"] {
		ballot -= s.id
	}
	m := note{Type: "Prepare", At: slot, Term: s.saw(slot, ballot)}
	s.asked, s.best, s.votes = m, item{Value: values[0].Value}, nil
	s.store(m)
	s.durable("ballot-before-fsync", func() { s.spread(m) })
	s.wait()
}

func (s *slots) receive(from int, m note) {
	s.saw(m.At, m.Term)
	switch m.Type {
	case "Prepare", "Accept":
		s.vote(from, m)
	case "Promise":
		s.promised(from, m)
	case "Accepted":
		s.accepted(from, m)
	case "Have":
		s.inform(from, m.At)
	case "Chosen":
		s.learn(m.Entries)
	case "Share":
		for _, e := range m.Entries {
			if !s.done[e.Value] && !has(s.mine, e.Value) {
				s.mine = append(s.mine, e)
			}
		}
		if s.asked.Type == "" && !s.on["tick"] {
			s.campaign()
		}
	}
}

func (s *slots) inform(p, slot int) (knows bool) {
	knows = slot < len(s.log)
	if knows {
		s.send(p, note{Type: "Chosen", Entries: s.log[slot:]})
	}
	return knows
}

func (s *slots) vote(from int, m note) {
	a, prepares := s.acceptors[m.At], m.Type == "Prepare"
	a.Type, a.At = "Slot", m.At
	outbid := m.Term < a.Term && (prepares || !s.on["promise-ignored"])
	switch {
	case s.on["tells"] && s.inform(from, m.At):
	case outbid || prepares && m.Term == a.Term && s.on["strict"]:
		if !s.on["silent"] {
			s.send(from, note{Type: "Nack", At: m.At, Term: a.Term})
		}
	case prepares:
		a.Term = m.Term
		if !s.on["promise-not-stored"] {
			s.store(a)
		}
		m.Type, m.Entries = "Promise", a.Entries
		s.tell(from, m, "promise-before-fsync")
	default:
		if !s.on["accept-keeps-old-promise"] {
			a.Term = m.Term
		}
		if !s.on["same-value-keeps-ballot"] || !has(a.Entries, m.Entries[0].Value) {
			a.Entries = m.Entries
		}
		s.store(a)
		m.Type = "Accepted"
		for p := 1; p <= s.n; p++ {
			if p == from || s.on["learners"] {
				s.tell(p, m, "ack-before-fsync")
			}
		}
	}
	s.acceptors[m.At] = a
}

// counts notes an answer to the message under way. With the mistake, its ballot does not matter.
func (s *slots) counts(from int, m note, question, mistake string) bool {
	fits := s.asked.Type == question && m.At == s.asked.At && (m.Term == s.asked.Term || s.on[mistake])
	if !fits || slices.Contains(s.votes, from) && !s.on["votes-counted-not-named"] {
		return false
	}
	s.votes = append(s.votes, from)
	return true
}

func (s *slots) promised(from int, m note) {
	if !s.counts(from, m, "Prepare", "old-promises-count") {
		return
	}
	for _, e := range m.Entries {
		higher := e.Term > s.best.Term && !s.on["adopts-first-report"]
		if s.best.Term == 0 || higher || s.on["adopts-last-report"] {
			s.best = e
		}
	}
	if len(s.votes) >= s.majority {
		s.asked.Type, s.votes = "Accept", nil
		s.asked.Entries = []item{{Slot: m.At, Term: s.asked.Term, Value: s.best.Value}}
		s.spread(s.asked)
	}
}

func (s *slots) accepted(from int, m note) {
	if s.counts(from, m, "Accept", "old-accepteds-count") && len(s.votes) >= s.majority {
		s.spread(note{Type: "Chosen", Entries: s.asked.Entries})
	} else if e := m.Entries[0]; s.on["learners"] {
		voters := map[int]bool{from: true}
		maps.Copy(voters, s.heard[e])
		s.heard[e] = voters
		if len(voters) >= s.majority {
			s.learn(m.Entries)
		}
	}
}

func (s *slots) learn(entries []item) {
	for _, e := range entries {
		if e.Slot == len(s.log) {
			s.log, s.asked = append(s.log, e), note{}
			s.store(note{Type: "Chosen", Entries: []item{e}})
			s.deliver(e.Value)
		}
	}
}
