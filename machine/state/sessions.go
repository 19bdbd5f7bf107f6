package state

import (
	"bytes"
	"container/list"
	"slices"

	"paxon/process"
	"paxon/tob"
)

// Limits bound the sessions. They must be the same at all replicas and at all times, or a retried command has
// a result at one replica and none at another (trap A7, docs/traps.md).
type Limits struct {
	// Sessions is how many sessions are kept. One more evicts the least recently used one.
	Sessions int
	// ResultBytes is the longest result that is kept for a retry.
	ResultBytes int
	// ReplyBytes bounds all kept results together. The oldest ones are dropped first.
	ReplyBytes int
}

// Session is the last command of a session.
type Session struct {
	Ticket  Ticket
	Used    uint64 // The count of all entries up to this command.
	At      tob.Position
	Digest  uint64 // Of the command.
	Result  []byte
	Dropped bool // The result is not kept.
}

// sessions is the table of sessions. It follows from the entries and their results alone.
type sessions struct {
	limits Limits
	known  map[uint64]*list.Element
	order  list.List     // Of *Session, in ascending order of Used.
	kept   *list.Element // The results of all sessions before it are dropped. Nil stands for the end.
	bytes  int           // Of all results.

	// Only a table of sessions with keys has these (keyed.go).
	opener process.ID
	keys   map[uint64]*sessionKey
}

func sessionOf(e *list.Element) *Session {
	s, ok := e.Value.(*Session)
	if !ok {
		panic("state: the list of sessions holds something else")
	}
	return s
}

// newSessions makes the table of a head.
func newSessions(l Limits, h Head) *sessions {
	t := &sessions{limits: l, known: map[uint64]*list.Element{}}
	for _, s := range h.Sessions {
		if s.Used >= h.Oldest {
			t.add(s)
		}
	}
	for t.kept != nil && sessionOf(t.kept).Used < h.OldestResult {
		t.dropResult()
	}
	return t
}

// answer returns the outcome of an entry that must not be applied. Fresh says that it must be.
func (t *sessions) answer(ticket Ticket, digest uint64) (o Outcome, fresh bool) {
	e := t.known[ticket.Session]
	if e == nil {
		return Outcome{Status: Expired}, false
	}
	switch s := sessionOf(e); {
	case ticket.Nonce != s.Ticket.Nonce, ticket.Sequence > s.Ticket.Sequence+1:
		return Outcome{Status: Expired}, false
	case ticket.Sequence > s.Ticket.Sequence:
		return Outcome{}, true
	case ticket.Sequence < s.Ticket.Sequence:
		return Outcome{Status: Gone}, false
	case digest != s.Digest:
		return Outcome{Status: Taken, At: s.At}, false
	case s.Dropped:
		return Outcome{Status: Gone, At: s.At}, false
	default:
		return Outcome{Value: s.Result, At: s.At}, false
	}
}

// record keeps a command with a copy of its result, within the limits.
func (t *sessions) record(s Session, result []byte) {
	if s.Dropped = len(result) > t.limits.ResultBytes; !s.Dropped {
		s.Result = bytes.Clone(result)
	}
	t.add(s)
	if len(t.known) > t.limits.Sessions {
		delete(t.keys, sessionOf(t.order.Front()).Ticket.Session)
		t.remove(t.order.Front())
	}
	for t.bytes > t.limits.ReplyBytes {
		t.dropResult()
	}
}

// add makes a session the most recently used one.
func (t *sessions) add(s Session) {
	if e := t.known[s.Ticket.Session]; e != nil {
		t.remove(e)
	}
	e := t.order.PushBack(&s)
	t.known[s.Ticket.Session] = e
	t.bytes += len(s.Result)
	if t.kept == nil {
		t.kept = e
	}
}

func (t *sessions) remove(e *list.Element) {
	if t.kept == e {
		t.kept = e.Next()
	}
	t.bytes -= len(sessionOf(e).Result)
	delete(t.known, sessionOf(e).Ticket.Session)
	t.order.Remove(e)
}

// dropResult drops the oldest result.
func (t *sessions) dropResult() {
	s := sessionOf(t.kept)
	t.bytes -= len(s.Result)
	s.Result, s.Dropped, t.kept = nil, true, t.kept.Next()
}

// describe puts the sessions that were used after h.Since into a head.
func (t *sessions) describe(h *Head) {
	used := func(e *list.Element) uint64 {
		if e == nil {
			return h.Entries + 1
		}
		return sessionOf(e).Used
	}
	h.Oldest, h.OldestResult = used(t.order.Front()), used(t.kept)
	for e := t.order.Back(); e != nil && used(e) > h.Since; e = e.Prev() {
		h.Sessions = append(h.Sessions, *sessionOf(e))
	}
	slices.Reverse(h.Sessions)
}
