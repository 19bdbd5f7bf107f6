package caspaxostest

import (
	"testing"

	"paxon/caspaxos"
	"paxon/history/keys"
	"paxon/process"
	"paxon/seasons"
)

// joinsAfterARestart gives the founder p3 the settings of a newcomer from its second start on. That newcomer
// knows only some members.
func joinsAfterARestart(known ...process.ID) Factory {
	return func(h seasons.Host, o caspaxos.Options, s caspaxos.Setting) Part {
		if h.Net.Self() == 3 && h.Incarnation > 1 {
			s.Initial = caspaxos.Initial(known)
		}
		return Ours(h, o, s)
	}
}

// No host records the founding here, so p3 has the storage of a released build: copies, and no standing.
func TestAnIntactFounderThatJoinsKeepsItsVote(t *testing.T) {
	requireHolds(t, script{"an intact founder joins", 4, nil, func(s *stage) {
		s.do(1, keys.Set)
		s.pass(settling)
		s.restart(3)
		away := s.isolate(2)
		s.do(1, keys.Append)
		s.finish(s.beginLook(1))
		s.restart(3)
		s.reconfigure(1, members(1, 3, 4))
		away.lose()

		s.isolate(1)
		s.awaitEpoch(3, s.newest().Epoch)
		s.do(3, keys.Read)
	}}, joinsAfterARestart(1, 2))
}

// A collection leaves p3 without copies, and with the first configuration of a newcomer on its storage.
func TestAFounderThatJoinsKeepsItsVoteAfterACollection(t *testing.T) {
	requireHolds(t, script{"all keys are collected", 3, nil, func(s *stage) {
		s.do(1, keys.Set)
		s.pass(settling)
		s.restart(3)
		s.do(1, keys.Delete)
		s.awaitCopies(0, 1, 2, 3)
		s.pass(settling) // The removal becomes durable.
		s.restart(3)
		s.isolate(2)
		s.do(1, keys.Set)
		s.reconfigure(1, members(1, 3))
	}}, joinsAfterARestart(1, 2))
}

// A collection has stored the founders' configuration at p3, so p3 proposes. Its edit must not begin at the
// configuration of its settings, in which p1 alone is a quorum.
func TestAFounderThatJoinsEditsTheRealConfiguration(t *testing.T) {
	requireHolds(t, script{"a founder that joins drives", 4, nil, func(s *stage) {
		s.do(1, keys.Set)
		s.do(1, keys.Delete)
		s.awaitCopies(0, 1, 2, 3)
		away := s.isolate(1)
		s.do(2, keys.Set)
		s.restart(3)
		away.lose()
		s.reconfigure(3, members(1, 3, 4))
		s.do(1, keys.Read)
	}}, joinsAfterARestart(1))
}

// The floor of a collection would make the empty storage look like a founder's.
func TestACollectionGivesAnEmptiedFounderNoVote(t *testing.T) {
	requireHolds(t, script{"emptied during a collection", 3, nil, func(s *stage) {
		s.do(1, keys.Set)
		forbidding := s.holdIf(func(m sent) bool { return m.to == 3 && is[caspaxos.Forbid](m.body) })
		s.do(1, keys.Delete)
		s.awaitKept(forbidding, 1)
		s.empty(3)
		forbidding.release()
		s.pass(settling)
		s.demand(Membership, s.part(3).(*caspaxos.Process).Outside(), "p3 to have no vote")
		s.reconfigure(2, members(1, 2))
	}}, joinsAfterARestart(1, 2))
}
