package proven

import (
	"cmp"
	"slices"
)

// Steps is the way from a proposal to a decision.
type Steps uint8

// The ways, each with the processes that it needs for f liars.
const (
	// ThreeSteps is ACCEPT!, VERIFY and ACCEPTED, as in PBFT (Castro, Liskov 1999). It needs 3f + 1.
	ThreeSteps Steps = iota
	// TwoSteps is ACCEPT! and ACCEPTED (Kuznetsov, Tonkikh, Zhang 2021). It needs 5f − 1.
	TwoSteps
	// Leaderless is TwoSteps, with a second ACCEPTED if the first ones differ. It needs 5f + 1.
	Leaderless
)

// Liars is how many of so many processes may lie.
func (s Steps) Liars(processes int) int {
	switch s {
	case TwoSteps:
		return min((processes+1)/5, (processes-1)/3)
	case Leaderless:
		return (processes - 1) / 5
	default:
		return (processes - 1) / 3
	}
}

// Rules are the thresholds and the choice of a register. They must be the same at all processes.
type Rules struct {
	Steps Steps
	// Liars is f.
	Liars int
	// Quorum is n − f: the VERIFYs of a vote, the VIEWCHANGEs of a NEWVIEW, and the STABLEs of a checkpoint.
	Quorum int
	// Deciders is n − f: so many equal ACCEPTEDs decide. f + 1 are too few (trap C1).
	Deciders int
	// Witnesses is f + 1: so many processes countersign an Opening.
	Witnesses int
	// Excludes keeps a leader out of a NEWVIEW whose last votes for an instance show that it signed two
	// values. The other processes then have one liar less among them, which saves TwoSteps two processes
	// (trap C5).
	Excludes bool
	// Choose is the value that votes for one instance force, or empty if any value is safe. There is at least
	// one vote.
	Choose func(votes []Vote) Digest
}

// Rules are the sound rules for so many processes.
func (s Steps) Rules(processes int) Rules {
	f := s.Liars(processes)
	return Rules{
		Steps: s, Liars: f, Quorum: processes - f, Deciders: processes - f, Witnesses: f + 1,
		Excludes: s == TwoSteps, Choose: Choose,
	}
}

// Choose is the most frequent value among the votes of the highest view (traps C3, C6). A value that was
// decided in that view has the majority of them. After a decision in a lower view, they are all for the
// decided value.
func Choose(votes []Vote) Digest {
	var digests []Digest
	for _, v := range latest(votes) {
		digests = append(digests, v.Digest)
	}
	return mostFrequent(digests)
}

// latest are the votes of the highest view.
func latest(votes []Vote) []Vote {
	highest := slices.MaxFunc(votes, func(a, b Vote) int { return cmp.Compare(a.View, b.View) }).View
	return slices.DeleteFunc(slices.Clone(votes), func(v Vote) bool { return v.View != highest })
}

// mostFrequent is the least of the most frequent digests. It sorts them.
func mostFrequent(digests []Digest) (best Digest) {
	slices.Sort(digests)
	most, first := 0, 0
	for i, d := range digests {
		if d != digests[first] {
			first = i
		}
		if count := i - first + 1; count > most {
			best, most = d, count
		}
	}
	return best
}
