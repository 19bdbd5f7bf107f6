package stage

import (
	"paxon/process"
	"paxon/register"
)

// Script is a scenario.
type Script struct {
	Name string
	Play func(s *Stage)
}

// scripts are the scenarios of every kind of part.
func scripts() []Script {
	return []Script{
		{"each process alone", alone},
		{"one process after the other, with lower rounds and higher ones", figure2},
		{"two at once", race},
		{"a process without the others", isolated},
		{"a late answer of an earlier round", lateAnswer},
		{"recovery between promise and write", recovery},
		{"an attempt that a higher round beats", beaten},
		{"rounds of two incarnations with one number", sameNumber},
		{"an attempt that is older than what it hears", recount},
		{"a process that has read when another one writes", overtaken},
		{"a restart between two answers of one quorum", restartInQuorum},
	}
}

// playRound begins an attempt of p in the first instance, and lets all follow that can. The number of its
// round is the last one of p plus by.
func (s *Stage) playRound(p process.ID, by uint64) {
	s.Attempt(p, 1, s.NextRound(p, by))
	s.Run(nil)
}

func alone(s *Stage) {
	for _, p := range s.World.All() {
		s.Commit(p, 1, NonTriviality)
	}
}

// figure2 is the paper's example of round-based consensus.
func figure2(s *Stage) {
	s.playRound(2, 2)
	s.playRound(1, 1)
	s.playRound(1, 3)
	s.playRound(3, 3)
}

func race(s *Stage) {
	for _, p := range s.World.All() {
		s.Attempt(p, 1, s.NextRound(p, 1))
	}
	s.Run(nil)
}

func isolated(s *Stage) {
	s.Isolate(1)
	s.playRound(1, 1)
	s.playRound(2, 2)
}

// lateAnswer delivers the answers to a first round while a second one is in flight.
func lateAnswer(s *Stage) {
	for _, p := range s.World.All()[1:] {
		s.cut[[2]process.ID{p, 1}] = true
	}
	s.playRound(1, 1)
	s.Attempt(1, 1, s.NextRound(1, 3))
	for _, p := range s.World.All()[1:] {
		s.cut[[2]process.ID{1, p}] = true
	}
	s.Isolate(2, 3)
	s.playRound(2, 2)
	s.Isolate()
	s.Run(nil)
}

// recovery lets p2 and p3 commit a round, and restarts p2. Then p1 tries a lower round with p2 alone.
func recovery(s *Stage) {
	s.Isolate(2, 3)
	s.playRound(3, 2)
	s.restart(2)
	s.Isolate(1, 2)
	s.playRound(1, 1)
}

func beaten(s *Stage) {
	a := s.Attempt(1, 1, s.NextRound(1, 1))
	for range len(s.World.All()) {
		if now := s.arrivable(); len(now) > 0 {
			s.arrive(now[0], false)
		}
	}
	s.Commit(2, 1, NonTriviality)
	s.Run(func() bool { return a.Done })
}

// sameNumber is trap 1 (docs/traps.md). The write of an earlier incarnation arrives after a later
// incarnation has committed in a round of the same number.
func sameNumber(s *Stage) {
	if !s.mayCrash(1) || !s.assumptions.Recovers {
		return
	}
	s.runUntilWrite(s.Attempt(1, 1, s.NextRound(1, 1)))
	var held []*message
	for _, m := range s.messages {
		if m.to == 3 {
			m.owed = false
			held = append(held, m)
		}
	}
	s.messages = nil
	s.restart(1)
	s.Isolate(1, 2)
	s.playRound(1, 1)
	s.Isolate()
	s.messages = append(held, s.messages...)
	for range held {
		s.arrive(0, false)
	}
	s.Isolate(2, 3)
	s.cut[[2]process.ID{2, 3}] = true
	s.playRound(3, 2)
	s.Isolate(2, 3)
	s.Run(nil)
}

// overtaken lets a process read. Before it writes, another process writes, perhaps with permission and so
// without a read.
func overtaken(s *Stage) {
	s.Commit(2, 1, NonTriviality)
	if s.subject.Instances < 2 {
		return
	}
	s.Isolate(1, 3)
	s.runUntilWrite(s.Attempt(1, 2, s.NextRound(1, 1)))
	s.Isolate(2, 3)
	s.Attempt(2, 2, s.NextRound(2, 1))
	s.Run(nil)
	s.Isolate()
	s.Run(nil)
}

// recount lets one process too few answer a READ. Then the reader hears that another process has recovered,
// so that as many answers would be enough (Fig. 15). Meanwhile a write of a lower round has committed at
// the others.
func recount(s *Stage) {
	if len(s.World.All()) != 4 || !s.mayCrash(1) || !s.assumptions.Recovers {
		return
	}
	restart := func(p process.ID, inside []process.ID, heardBy process.ID) {
		s.Crash(p)
		s.Isolate(inside...)
		delete(s.cut, [2]process.ID{p, heardBy})
		s.Recover(p)
		s.Run(nil)
	}
	s.Isolate(1, 4)
	s.playRound(4, 5)
	restart(1, []process.ID{2, 3}, 3)
	s.playRound(3, 2)
	restart(2, []process.ID{4}, 4)
}

// restartInQuorum lets p2 promise a round of p1, and recover among processes that have not heard of it. The
// rest of p1's quorum answers afterwards. Then p2 must refuse a lower round. With five processes, that fails
// if p2 takes its state from a majority of the others (Michael et al., DISC 2017).
func restartInQuorum(s *Stage) {
	if !s.assumptions.Recovers || s.assumptions.Crashes == 0 {
		return
	}
	first, last := s.quorums(s.World.All())
	q := last[len(last)-1]
	s.Isolate(1, 2)
	s.playRound(1, 2)
	s.Isolate(1)
	s.restart(2)
	s.Run(nil)
	s.Isolate(without(first, 2)...)
	s.Run(nil)
	s.playRound(q, 1)
}

// runUntilWrite runs until an attempt has ended, or the next message to arrive is a write.
func (s *Stage) runUntilWrite(a *Attempt) {
	s.Run(func() bool {
		i, found := s.first()
		if a.Done || !found {
			return a.Done
		}
		_, writes := s.messages[i].body.(register.Write)
		return writes
	})
}
