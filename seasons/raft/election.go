package raft

import (
	"paxon/process"
	"paxon/tob"
)

// mostDoublings bounds the election time-out.
const mostDoublings = 4

// trust hears whether Ω trusts this process. One that has just gained the trust needs no time-out.
func (s *server) trust(trusted bool) {
	if trusted && !s.trusted && !s.leads() {
		s.stand()
	}
	s.trusted = trusted
}

// timeOut counts a tick without a leader's word (Fig. 2, followers and candidates). The time-out is two
// ticks. That of Ω's choice doubles with each election in vain, so that it has the time to get a long log.
func (s *server) timeOut() {
	if !s.trusted && !s.refused {
		return
	}
	switch s.silence++; {
	case s.refused && s.silence >= 2:
		s.stand()
	case s.silence >= 2<<s.doublings:
		s.doublings = min(s.doublings+1, mostDoublings)
		s.stand()
	}
}

// giveWay begins a time-out that is long enough for another process to stand and win. A new term of this
// process would depose that one.
func (s *server) giveWay() { s.silence, s.doublings = 0, max(s.doublings, 1) }

// tellTerm sends the term to Ω's choice while an entry is undelivered, unless that process is known to be in
// this term. It may still lead an earlier one. An idle leader sends nothing, so no refusal would depose it,
// and an entry that a dead rival has committed would wait for the next broadcast.
func (s *server) tellTerm() {
	chosen := s.broadcast.Log().Leader()
	informed := chosen == s.self || chosen == s.leader || chosen == s.Voted
	undelivered := s.last() >= s.broadcast.Next()
	if chosen != 0 && !informed && undelivered && s.out.Len() == 0 { // Ticks must not fill the outbox.
		s.out.Send(chosen, Appended{s.Term, false, s.last()})
	}
}

// stand begins an election (Fig. 2, candidates). Its own vote counts once it is durable.
func (s *server) stand() {
	if s.lags() {
		return
	}
	s.enter(s.Term+1, s.self)
	s.standsIn = s.refused
	s.votes, s.silence, s.refused = map[process.ID]bool{}, 0, false
	for _, p := range s.out.Net.All() {
		if p == s.self {
			s.out.Send(p, Vote{s.Term, true})
		} else {
			s.out.Send(p, s.request())
		}
	}
}

// onRequestVote grants one vote in a term, and none to a log that is behind (Fig. 2, RequestVote).
func (s *server) onRequestVote(from process.ID, m RequestVote) {
	upToDate := s.rules.UpToDate(m, s.last(), s.termAt(s.last()))
	switch chosen := s.broadcast.Log().Leader(); {
	case upToDate && m.Term == s.Term && s.Voted == 0:
		s.Voted, s.refused = from, false
		s.giveWay()
		s.save()
	case s.leads() || s.leader != 0: // This term needs no other candidate.
	case s.standsIn && s.beats(from, m):
		s.refused = true
		s.stand()
	case !upToDate && (chosen == from || chosen == 0):
		// Ω's choice needs a leader that sends it the log. It may learn of the choice before this process.
		s.refused = true
	}
	s.out.Send(from, Vote{s.Term, m.Term == s.Term && s.Voted == from})
}

// beats reports whether this process and a rival split a vote, and this one has the later log, or else the
// lower number. Only that one stands again, so each term has fewer candidates.
func (s *server) beats(rival process.ID, m RequestVote) bool {
	splits := s.votes != nil && m.Term == s.Term
	behind := !s.rules.UpToDate(m, s.last(), s.termAt(s.last()))
	return splits && (behind || m == s.request() && s.self < rival)
}

func (s *server) request() RequestVote { return RequestVote{s.Term, s.last(), s.termAt(s.last())} }

// onVote makes a candidate with a majority the leader (Fig. 2, candidates).
func (s *server) onVote(from process.ID, m Vote) {
	if !m.Granted { // The sender may have a better log, and then stands.
		s.giveWay()
	}
	if s.votes == nil || m.Term < s.Term || !m.Granted {
		return
	}
	if s.votes[from] = true; len(s.votes) < s.majority() {
		return
	}
	s.witness.Note(elected{s.Term, place{s.last(), s.termAt(s.last())}})
	s.votes, s.doublings, s.refused, s.followers = nil, 0, false, map[process.ID]*follower{}
	for _, p := range s.out.Net.All() {
		s.followers[p] = &follower{next: s.last() + 1, flight: s.last() + 1}
	}
	if s.commit < s.last() { // Only an entry of this term can commit the older ones (§8).
		s.extend(tob.Noop())
	}
	s.broadcast.Log().Rewind() // Another leader may have dropped the batches of its earlier terms.
}
