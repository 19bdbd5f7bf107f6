package stage

import (
	"paxon/conformance"
	"paxon/process"
)

// restarts are scripts in which one restart at the right moment shows a mistake.
func restarts(a conformance.Assumptions) []Script {
	if !a.Recovers || a.Crashes == 0 {
		return nil
	}
	return []Script{
		{"an answer to the incarnation before", earlierIncarnation},
		{"a restart after one value was written in two rounds", writtenTwice},
		{"a restart between two answers of one quorum", restartInQuorum},
	}
}

func (s *Stage) restart(p process.ID) {
	s.Crash(p)
	s.Recover(p)
}

// earlierIncarnation holds back the answers to p1's first round. Then p1 restarts, and the others commit. The
// answers arrive when the faults end, during a round of p1 that has the same number.
func earlierIncarnation(s *Stage) {
	for _, p := range s.World.All()[1:] {
		s.cut[[2]process.ID{p, 1}] = true
	}
	s.Attempt(1, 1, s.NextRound(1, 1))
	s.Run(nil)
	s.restart(1)
	s.Isolate(1)
	s.Attempt(2, 1, s.NextRound(2, 2))
	s.Run(nil)
	s.Attempt(1, 1, s.NextRound(1, 1))
	s.Run(nil)
}

// writtenTwice leaves a value at p alone, and a value of a higher round at q alone. A third round commits the
// value of p. After a restart p must report that third round, or the value of q wins.
func writtenTwice(s *Stage) {
	first, last := s.quorums(s.World.All())
	p, q := first[0], last[len(last)-1]
	s.rewrite(first, p)
	s.rewrite(last, q)
	s.attemptAmong(first, p)
	s.restart(p)
	s.attemptAmong(append([]process.ID{p}, last[1:]...), q)
}

// restartInQuorum lets p2 promise a round of p1, and recover among processes that have not heard of it. The
// rest of p1's quorum answers afterwards. Then p2 must refuse a lower round. With five processes, that fails
// if p2 takes its state from a majority of the others (Michael et al., DISC 2017).
func restartInQuorum(s *Stage) {
	first, last := s.quorums(s.World.All())
	q := last[len(last)-1]
	s.Isolate(1, 2)
	s.Attempt(1, 1, s.NextRound(1, 2))
	s.Run(nil)
	s.Isolate(1)
	s.restart(2)
	s.Run(nil)
	s.Isolate(without(first, 2)...)
	s.Run(nil)
	s.Attempt(q, 1, s.NextRound(q, 1))
	s.Run(nil)
}
