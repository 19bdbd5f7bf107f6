package caspaxostest

import (
	"maps"
	"testing"
	"time"

	"paxon/caspaxos"
	"paxon/history/keys"
	"paxon/process"
	"paxon/seasons"
)

// settling is more than a change of members takes in a script, if no process holds it up.
const settling = 200 * time.Millisecond

// empty crashes a process, and starts it with nothing stored.
func (s *stage) empty(p process.ID) {
	s.World.Volatile = true
	s.World.Crash(p)
	s.World.Volatile = false
	maps.DeleteFunc(s.floors, func(a area, _ uint64) bool { return a.process == p })
	s.World.Start(p)
}

func requireHolds(t *testing.T, story script, f Factory) {
	t.Helper()
	for _, failure := range story.run(f) {
		t.Fatalf("%s: %s: %s", story.name, failure.Property, failure.Detail)
	}
}

// p3 knows p4 only as a learner, and teaches that to the emptied p4. Both together would be a quorum that
// lacks the last change.
func TestAStaleMemberGivesAnEmptiedVoterNoVote(t *testing.T) {
	requireHolds(t, script{"a stale member", 4, nil, func(s *stage) {
		s.do(1, keys.Set)
		late := s.isolate(4)
		replacing := s.beginReconfigure(2, members(2, 3, 4))
		s.pass(settling)
		away := s.isolate(3)
		late.lose()
		s.finishReconfigure(replacing, caspaxos.Done)
		s.do(2, keys.Append)

		s.isolate(1)
		last := s.isolate(2)
		s.pass(settling) // No message of the new epoch is in flight any more.
		s.empty(4)
		away.lose()
		s.awaitCopies(s.part(3).Copies(), 4)
		s.restart(4)
		slow := s.holdIf(func(m sent) bool { return m.from == 2 && !is[caspaxos.Stale](m.body) })
		last.lose()
		s.awaitEpoch(3, s.newest().Epoch)
		read := s.begin(3, keys.Read)
		s.pass(settling)
		slow.release()
		s.finish(read)
		s.reconfigure(2, members(2, 3))
	}}, Ours)
}

// p3 starts as a newcomer after its loss. Its first configuration has the epoch of the founders' one.
func TestAnEmptiedFounderThatJoinsDoesNotVote(t *testing.T) {
	requireHolds(t, script{"a founder joins", 4, nil, func(s *stage) {
		away := s.isolate(2)
		s.do(1, keys.Set)
		last := s.isolate(1)
		s.empty(3)
		away.lose()
		look, read := s.beginLook(2), s.begin(2, keys.Read)
		s.pass(settling)
		last.release()
		s.finish(look)
		s.finish(read)
		s.reconfigure(2, members(1, 2, 4))
	}}, joinsAfterARestart(1, 2))
}

// Released programs may fill a new acceptor by a rescan, as in §2.3.1, and never ask for its copy.
func TestAnOwnPlanNeedsNoCopy(t *testing.T) {
	rescans := func(h seasons.Host, o caspaxos.Options, s caspaxos.Setting) Part {
		s.Next = func(c caspaxos.Configuration) (caspaxos.Configuration, caspaxos.Need, bool) {
			next, need, done := c.Next()
			if need == caspaxos.NeedReplica {
				need = caspaxos.NeedScan
			}
			return next, need, done
		}
		return Ours(h, o, s)
	}
	requireHolds(t, script{"an own plan", 4, nil, func(s *stage) {
		s.do(1, keys.Set)
		s.reconfigure(2, members(2, 3, 4))
		s.isolate(2)
		s.do(4, keys.Read)
	}}, rescans)
}
