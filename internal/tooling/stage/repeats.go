package stage

import (
	"paxon/conformance"
	"paxon/process"
	"paxon/register"
)

// proposal is the value of an attempt of p. If values repeat, the last process always proposes Y, and all
// others X. A real leader likewise tries its batch again, and its successor may have the same one.
func (s *Stage) proposal(p process.ID) register.Value {
	switch {
	case !s.repeating:
		return s.value()
	case int(p) == len(s.parts):
		return register.Value("Y")
	}
	return register.Value("X")
}

// repeats are scripts in which values repeat. They find a part that tells attempts apart by their values.
// The layer Branches finds such a part only by chance, and only on links that reorder.
func repeats(a conformance.Assumptions) []Script {
	all := []Script{
		{"a process finds its own value, which one copy holds", repeating(findsOwn)},
		{"a process finds its own value, and a higher round beats its write", repeating(beatenWithOwn)},
		{"a process repeats its value after another one has committed", repeating(repeatsTooLate)},
		{"one value in a lower round, in two instances, and twice at once", repeating(oneValue)},
	}
	if a.Recovers && a.Crashes != 0 {
		all = append(all, Script{"a process finds its own value after a restart", repeating(recoversOwn)})
	}
	return all
}

// rivals are two processes, each with a quorum. The value of p is X, and that of q is Y.
type rivals struct {
	p, q     process.ID
	ofP, ofQ []process.ID
}

func repeating(play func(s *Stage, r rivals)) func(s *Stage) {
	return func(s *Stage) {
		s.repeating = true
		first, last := s.quorums(s.World.All())
		play(s, rivals{p: first[0], q: last[len(last)-1], ofP: first, ofQ: last})
	}
}

// findsOwn leaves X at p alone, and Y under a higher round at q alone. Then p commits X. Unless it has
// written X to its whole quorum, and under the new round, Y wins.
func findsOwn(s *Stage, r rivals) {
	s.rewrite(r.ofP, r.p)
	s.rewrite(r.ofQ, r.q)
	s.attemptAmong(r.ofP, r.p)
	s.attemptAmong(r.ofQ, r.q)
}

// recoversOwn lets p find the X of its earlier incarnation, which the quorum of q lacks.
func recoversOwn(s *Stage, r rivals) {
	s.rewrite(r.ofP, r.p)
	s.restart(r.p)
	s.attemptAmong(r.ofP, r.p)
	s.attemptAmong(r.ofQ, r.q)
}

// beatenWithOwn commits Y between the read and the write of p's second attempt with X.
func beatenWithOwn(s *Stage, r rivals) {
	s.rewrite(r.ofP, r.p)
	s.readAmong(r.ofP, r.p)
	s.attemptAmong(r.ofQ, r.q)
}

// repeatsTooLate commits Y between two attempts with X. The second one must read again.
func repeatsTooLate(s *Stage, r rivals) {
	s.rewrite(r.ofP, r.p)
	s.attemptAmong(r.ofQ, r.q)
	s.attemptAmong(r.ofP, r.p)
}

// oneValue commits X. That helps neither a lower round with X, nor X in the next instance. There, p replaces
// an attempt in flight by another one with X.
func oneValue(s *Stage, r rivals) {
	s.playRound(r.p, 2)
	s.playRound(2, 1)
	if s.subject.Instances < 2 {
		return
	}
	s.Isolate(r.p)
	for range 2 {
		s.Attempt(r.p, 2, s.highestRound(r.p))
		s.Run(nil)
	}
	s.Attempt(r.q, 2, s.highestRound(r.q))
	s.Run(nil)
}
