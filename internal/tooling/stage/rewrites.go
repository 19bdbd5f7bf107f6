package stage

import (
	"fmt"
	"slices"

	"paxon/conformance"
	"paxon/process"
	"paxon/register"
)

// rewrites are scripts in which the copies hold one value under different rounds. A first attempt commits.
// Higher rounds write its value again, each to one copy. Each quorum then reads, in a script of its own.
func rewrites(a conformance.Assumptions) (all []Script) {
	quorums := minimalQuorums(a)
	if len(quorums) == 0 {
		return nil
	}
	first := quorums[0]
	for _, copies := range slices.Compact([]int{1, max(1, len(first)-1)}) {
		for _, readers := range quorums {
			name := fmt.Sprintf("higher rounds write the value of %v again at %v, and %v read",
				first, first[:copies], readers)
			all = append(all, Script{name, func(s *Stage) {
				s.attemptAmong(first, first[0])
				for _, p := range first[:copies] {
					s.rewrite(first, p)
				}
				s.attemptAmong(readers, readers[len(readers)-1])
			}})
		}
	}
	return all
}

// attemptAmong makes an attempt of the highest round at p. Only some processes hear of it.
func (s *Stage) attemptAmong(some []process.ID, p process.ID) {
	s.Isolate(some...)
	s.Attempt(p, 1, s.highestRound(p))
	s.Run(nil)
	s.loseAll()
}

// readAmong lets p read from some processes, and returns when p has sent its write.
func (s *Stage) readAmong(some []process.ID, p process.ID) {
	s.Isolate(some...)
	a := s.Attempt(p, 1, s.highestRound(p))
	s.Run(func() bool {
		return slices.ContainsFunc(s.messages, func(m *message) bool {
			w, is := m.body.(register.Write)
			return is && w.Round == a.Round
		})
	})
}

// rewrite lets p read from some processes, and give up when its write has reached its own copy alone.
func (s *Stage) rewrite(some []process.ID, p process.ID) {
	s.readAmong(some, p)
	s.Isolate(p)
	s.Run(nil)
	s.cancel(p, 1)
	s.loseAll()
}

// loseAll drops the messages that need not arrive, if the assumptions allow it.
func (s *Stage) loseAll() {
	if s.assumptions.Loss {
		s.lose(0)
	}
}
