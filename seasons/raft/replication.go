package raft

import (
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

const (
	// shortBatch bounds a batch while less than a quarter of the window is open, as in tob.Leading.
	shortBatch = 256 << 10
	// flightBytes ends the APPENDs in flight to one follower, so that they fit into the queue of a link.
	flightBytes = 16 << 20
)

// follower is what the leader knows of a log.
type follower struct {
	next, match index // The nextIndex and matchIndex of Fig. 2.
	flight      index // The entries from here to next are sent, and not acknowledged.
	told        index // The commit index that it can have from the APPENDs so far.
	probing     bool  // It has refused an APPEND. It gets no entries until it accepts an empty one.
	late        bool  // It has owed an answer since the last tick.
}

// serve appends the messages that wait, and sends each follower what it lacks (Fig. 2, leaders).
func (s *server) serve(log tob.Log) {
	if !s.leads() {
		return
	}
	// A leader with a slow disk stops long before it lags, so it still hears its followers.
	for s.trusted && log.Waits() && s.out.Len() < 2*s.ahead {
		open, window, most := uint64(s.last()-s.commit), log.Limits().Window, log.Limits().Batch
		if open >= window {
			break
		}
		if open < window/4 {
			most = min(most, shortBatch)
		}
		batch := log.Take(tob.All, most)
		if len(batch) == 0 {
			break
		}
		s.extend(batch)
	}
	for _, p := range s.out.Net.All() {
		if p != s.self {
			s.replicate(p, s.followers[p])
		}
	}
}

// extend appends a batch in the leader's term. Its own replica counts once it is durable.
func (s *server) extend(batch register.Value) {
	s.store(Entry{s.Term, s.termAt(s.last()), batch})
	s.out.Send(s.self, Appended{s.Term, true, s.last()})
}

// replicate sends new entries without waiting for answers, or else a new commit index.
func (s *server) replicate(p process.ID, f *follower) {
	if f.next <= s.Base {
		s.probe(p, f, s.Base+1)
	}
	for !f.probing && f.next <= s.last() && s.hasRoom(f) {
		s.send(p, f, s.at(f.next))
	}
	if !f.probing && f.told < min(s.commit, f.next-1) {
		s.send(p, f)
	}
}

func (s *server) hasRoom(f *follower) bool {
	bytes := 0
	for i := max(f.flight, s.Base+1); i < f.next; i++ {
		bytes += len(s.at(i).Batch)
	}
	return f.next-f.flight < index(s.ahead) && bytes < flightBytes
}

// probe asks whether a follower has the entry before next.
func (s *server) probe(p process.ID, f *follower, next index) {
	f.next, f.flight, f.probing = next, next, true
	s.send(p, f)
}

// remind sends an empty APPEND to the late followers. One that has missed an entry refuses it.
func (s *server) remind() {
	for _, p := range s.out.Net.All() {
		f := s.followers[p]
		owes := p != s.self && f.match < s.last()
		if owes && f.late {
			s.send(p, f)
		}
		f.late = owes
	}
}

// send does not wait for the leader's own disk.
func (s *server) send(p process.ID, f *follower, entries ...Entry) {
	prev := f.next - 1
	f.next += index(len(entries))
	f.told = min(s.commit, f.next-1)
	yields := !s.trusted && f.next > s.last()
	s.out.Net.Send(p, Append{s.Term, prev, s.termAt(prev), entries, s.commit, yields})
}

// onAppend is AppendEntries in Fig. 2, with its steps. Committed entries match those of every leader.
func (s *server) onAppend(from process.ID, m Append) {
	if m.Term < s.Term { // Step 1.
		s.out.Send(from, Appended{Term: s.Term})
		return
	}
	s.leader = from
	if s.votes, s.silence, s.refused = nil, 0, false; !s.trusted {
		s.doublings = 0
	}
	matches := m.Prev <= s.commit || m.Prev <= s.last() && s.termAt(m.Prev) == m.PrevTerm
	if !matches && !s.install(m) { // Step 2.
		try := s.commit
		if m.Prev > s.last() {
			try = s.last()
		}
		s.out.Send(from, Appended{s.Term, false, max(try, min(s.checkpointed(), m.Commit))})
		return
	}
	i := m.Prev
	for _, e := range m.Entries {
		if i++; s.commit < i && i <= s.last() && s.rules.Conflicts(s.termAt(i), e.Term) { // Step 3.
			s.log = s.log[:i-1-s.Base]
		}
		if i > s.last() { // Step 4.
			s.store(e)
		}
	}
	s.commit = max(s.commit, min(m.Commit, i)) // Step 5.
	s.out.Send(from, Appended{s.Term, true, i})
	if m.Yields && s.trusted {
		s.stand()
	}
}

// install stands for InstallSnapshot (Fig. 13). If the broadcast has pulled all up to Prev, and has it in a
// checkpoint, the log begins there. A history has no terms, so the term is that of the leader's committed
// entry.
func (s *server) install(m Append) bool {
	if m.Prev > m.Commit || m.Prev >= s.broadcast.Next() {
		return false
	}
	if m.Prev > s.checkpointed() {
		s.broadcast.CheckpointSoon()
		return false
	}
	s.log, s.commit = nil, m.Prev
	s.rebase(m.Prev, m.PrevTerm)
	return true
}

// onAppended goes back after a refusal. Otherwise it commits what a majority has (Fig. 2, leaders).
func (s *server) onAppended(from process.ID, m Appended) {
	if !s.leads() || m.Term < s.Term {
		return
	}
	f := s.followers[from]
	if !m.OK {
		if next := max(m.Index, f.match, s.Base) + 1; next < f.next {
			s.probe(from, f, next)
		} else if m.Index > s.last() { // From tellTerm. Its surplus entries may stay, so it needs an answer.
			s.send(from, f)
		}
		return
	}
	if m.Index > f.match {
		f.match, f.late = m.Index, false
	}
	f.probing = f.probing && f.match+1 < f.next
	f.next, f.flight = max(f.next, f.match+1), max(f.flight, f.match+1)
	var matches []index
	for _, p := range s.out.Net.All() {
		matches = append(matches, s.followers[p].match)
	}
	if i := process.Reached(s.majority(), matches); i > s.commit && s.rules.Counts(s.termAt(i), s.Term) {
		s.commit = i
		s.witness.Note(commits{s.Term, place{i, s.termAt(i)}})
	}
}
