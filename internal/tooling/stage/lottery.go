package stage

import (
	"math/rand/v2"
	"slices"

	"paxon/conformance"
	"paxon/process"
	"paxon/quorum"
)

// lottery draws chances, processes and quorums for the layers Attempts and Branches. Its user sets random.
type lottery struct {
	random    *rand.Rand
	processes []process.ID
	minimal   [][]process.ID // The quorums that can spare no member.
}

func newLottery(a conformance.Assumptions) lottery {
	return lottery{processes: quorum.Processes(a.Processes), minimal: minimalQuorums(a)}
}

func (l *lottery) happens(chance percent) bool { return percent(l.random.IntN(int(always))) < chance }

func (l *lottery) anyone() process.ID { return oneOf(l.random, l.processes...) }

func (l *lottery) anyOf(some set) process.ID { return oneOf(l.random, some.list()...) }

// anyAudience is nearly always a minimal quorum, because a spare member hides the mistake of another one.
func (l *lottery) anyAudience() []process.ID {
	if len(l.minimal) == 0 || l.happens(rarely) {
		return l.processes
	}
	return oneOf(l.random, l.minimal...)
}

// avoiding is a minimal quorum without some processes, as far as there is one. The first of them count most.
func (l *lottery) avoiding(some []process.ID) set {
	if len(l.minimal) == 0 {
		return setOf(l.processes...)
	}
	left := l.minimal
	for _, p := range some {
		has := func(q []process.ID) bool { return slices.Contains(q, p) }
		if others := slices.DeleteFunc(slices.Clone(left), has); len(others) > 0 {
			left = others
		}
	}
	return setOf(oneOf(l.random, left...)...)
}

// Survives is chooser.
func (l *lottery) Survives(_ process.ID, underWay int) int {
	if l.happens(evenly) {
		return 0
	}
	return l.random.IntN(underWay + 1)
}

// mostQuorums bounds the list of minimal quorums. Seven processes have 35 majorities.
const mostQuorums = 35

// minimalQuorums lists sets of acceptors that are enough for a read and a write, and can spare no member.
func minimalQuorums(a conformance.Assumptions) (all [][]process.ID) {
	acceptors := variant(a).Roles.AcceptorsOf(quorum.Processes(a.Processes))
	enough := func(set []process.ID) bool { return len(set) > 0 && a.Enough.Both(acceptors, set) }
	var extend func(set, rest []process.ID)
	extend = func(set, rest []process.ID) {
		switch {
		case len(all) == mostQuorums || !enough(slices.Concat(set, rest)):
		case !enough(set):
			extend(append(slices.Clip(set), rest[0]), rest[1:])
			extend(set, rest[1:])
		case !slices.ContainsFunc(set, func(p process.ID) bool { return enough(without(set, p)) }):
			all = append(all, set)
		}
	}
	extend(nil, acceptors)
	return all
}
