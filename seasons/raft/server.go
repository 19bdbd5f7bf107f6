package raft

import (
	"slices"
	"time"

	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/tob"
)

type index = register.Instance

// server is Raft at one incarnation. It is a candidate if it has votes, and the leader if it has followers.
type server struct {
	State
	log       []Entry // From Base + 1 on.
	commit    index   // At least Base. The paper's lastApplied is TOB.Next − 1.
	votes     map[process.ID]bool
	followers map[process.ID]*follower // The leader is among them, for its own disk.
	leader    process.ID               // The sender of this term's APPENDs, 0 before the first.

	trusted   bool // Ω trusts this process.
	refused   bool // It has refused a candidate for its log, and has seen no better one since.
	standsIn  bool // That was the reason of its last candidacy.
	silence   int  // The ticks of the election time-out that have passed.
	doublings int  // Of the time-out.

	rules     Rules
	self      process.ID
	out       process.Outbox[Message]
	state     process.Disk[State]
	entries   process.Disk[register.Copy]
	clock     process.Clock
	rand      process.Derived[process.Rand]
	period    time.Duration // The least time between two ticks.
	ahead     int           // Limits.Ahead.
	witness   process.Witness
	broadcast *tob.TOB
}

func (s *server) equip(h seasons.Host, net process.Net[Message], rules Rules) {
	s.rules, s.self, s.out.Net, s.state = rules, net.Self(), net, process.DiskOf[State](h.Store, 0)
	s.clock, s.rand.Value, s.witness = h.Clock, h.Rand, h.Witness
	s.period, s.ahead = h.Options.Retransmit.Interval/2, int(h.Options.Limits.Ahead)
}

// retrieve begins an incarnation as a follower.
func (s *server) retrieve() {
	stored := false
	s.state.Stored(func(_ uint64, state State) bool {
		s.State, stored = state, true
		return false
	})
	if !stored { // A cluster that continues a backup begins behind its instances.
		s.rebase(s.checkpointed(), 0)
	}
	s.entries.Stored(func(key uint64, c register.Copy) bool {
		e := Entry{c.Written.Number, c.Read.Number, c.Value}
		fits := index(key) == s.last()+1 && e.PrevTerm == s.termAt(s.last())
		if fits {
			s.log = append(s.log, e)
		}
		return fits || index(key) <= s.Base
	})
	s.commit = s.Base
	s.clock.After(s.period, s.tick)
}

// tick comes at random times, so that candidates seldom split a vote (§5.2).
func (s *server) tick() {
	s.clock.After(s.period+time.Duration(s.rand.Value.Int64N(int64(s.period)+1)), s.tick)
	if s.leads() {
		s.remind()
	} else {
		s.timeOut()
		s.tellTerm()
	}
}

// Receive steps down at a higher term (Fig. 2, all servers). While the disk lags, messages count as lost.
func (s *server) Receive(from process.ID, m Message) bool {
	if from != s.self && s.lags() {
		return true
	}
	if m.term() > s.Term {
		s.enter(m.term(), 0)
	}
	switch m := m.(type) {
	case RequestVote:
		s.onRequestVote(from, m)
	case Vote:
		s.onVote(from, m)
	case Append:
		s.onAppend(from, m)
	case Appended:
		s.onAppended(from, m)
	}
	return true
}

// Restarted does nothing: a process keeps all that it has acknowledged.
func (*server) Restarted(process.ID) {}

// Turn applies the committed entries (Fig. 2, all servers).
func (s *server) Turn() {
	if s.commit == 0 {
		return // A suite of another part has no broadcast.
	}
	log := s.broadcast.Log()
	for l := log.Next(); l <= s.commit; l++ {
		if l == log.Next()+index(s.ahead) { // Learn would ignore it.
			s.broadcast.Launch()
		}
		log.Learn(l, s.at(l).Batch)
	}
}

// compact drops the entries that a checkpoint covers (§7). The last ones stay for followers that lag.
func (s *server) compact() {
	if covered := min(s.commit, s.checkpointed()); covered > s.Base+index(s.ahead) {
		base := covered - index(s.ahead)
		term := s.termAt(base)
		s.log = slices.Delete(s.log, 0, int(base-s.Base))
		s.rebase(base, term)
	}
}

// enter makes this process a follower in a higher term.
func (s *server) enter(term uint64, voted process.ID) {
	s.Term, s.Voted, s.leader = term, voted, 0
	s.votes, s.followers = nil, nil
	s.save()
}

func (s *server) rebase(base index, term uint64) {
	s.Base, s.BaseTerm = base, term
	s.save()
	s.entries.Forget(uint64(base) + 1)
}

func (s *server) save() { s.state.Put(0, s.State, s.out.Hold()) }

// store adds an entry to the end of the log.
func (s *server) store(e Entry) {
	s.log = append(s.log, e)
	c := register.Copy{Value: e.Batch}
	c.Written.Number, c.Read.Number = e.Term, e.PrevTerm
	s.entries.Put(uint64(s.last()), c, s.out.Hold())
	if s.witness != nil {
		s.witness(stores{place{s.last(), e.Term}, e.PrevTerm, string(e.Batch)})
	}
}

// lags reports whether more waits for the disk than the APPENDs in flight explain: a record and two answers
// for each.
func (s *server) lags() bool { return s.out.Len() >= 4*s.ahead+8 }

// checkpointed is the last index that the broadcast has delivered durably.
func (s *server) checkpointed() index { return index(s.broadcast.Progress().Stable) - 1 }

func (s *server) leads() bool      { return s.followers != nil }
func (s *server) majority() int    { return process.Majority(len(s.out.Net.All())) }
func (s *server) last() index      { return s.Base + index(len(s.log)) }
func (s *server) at(i index) Entry { return s.log[i-s.Base-1] }

func (s *server) termAt(i index) uint64 {
	if i == s.Base {
		return s.BaseTerm
	}
	return s.at(i).Term
}
