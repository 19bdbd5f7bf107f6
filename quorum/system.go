package quorum

import (
	"fmt"
	"strings"

	"paxon/process"
)

// Phase is the step that needs a quorum.
type Phase uint8

// The phases.
const (
	Read  Phase = iota // Phase 1.
	Write              // Phase 2 of a classic round.
	Fast               // Phase 2 of a fast round.
)

func (p Phase) String() string { return [...]string{"read", "write", "fast"}[p] }

// System is the quorums of all phases. The zero System has majorities for reads and writes.
type System struct {
	Read, Write Rule
	// Fast is for fast rounds. Its zero value is the smallest size that is safe with the size of Read.
	Fast Rule
}

// Sizes is the system with quorums of q1 members for reads, q2 for writes and qf for fast rounds.
func Sizes(q1, q2, qf int) System { return System{Size(q1), Size(q2), Size(qf)} }

// Grid is the system in which a row reads and a column writes. The processes fill the grid row by row.
func Grid(rows, columns int) System {
	across, down := make([][]process.ID, rows), make([][]process.ID, columns)
	for i, p := range Processes(rows * columns) {
		across[i/columns] = append(across[i/columns], p)
		down[i%columns] = append(down[i%columns], p)
	}
	return System{Read: Lists(across...), Write: Lists(down...)}
}

// Processes is p1 to pn.
func Processes(n int) []process.ID {
	all := make([]process.ID, n)
	for i := range all {
		all[i] = process.ID(i + 1)
	}
	return all
}

// Rule is the rule of a phase among the members.
func (s System) Rule(phase Phase, members []process.ID) Rule {
	switch {
	case phase == Read:
		return s.Read
	case phase == Write:
		return s.Write
	case s.Fast.kind == majority:
		return Size((2*len(members)-s.Read.Least(members))/2 + 1)
	}
	return s.Fast
}

// Enough reports whether acked contains a quorum of a phase.
func (s System) Enough(phase Phase, members, acked []process.ID) bool {
	return s.Rule(phase, members).Enough(members, acked)
}

// Classic is the system as a process.Quorums, which registers and leader elections take.
func (s System) Classic(reading bool, members, acked []process.ID) bool {
	if reading {
		return s.Read.Enough(members, acked)
	}
	return s.Write.Enough(members, acked)
}

// Choosable reports whether a value may be chosen in a round of a phase. The members in heard have reported
// on that round, and those in voters have voted for the value. All other members may vote for it.
//
// If heard is a read quorum, at most one value of a fast round is choosable.
func (s System) Choosable(phase Phase, members, heard, voters []process.ID) bool {
	return s.Enough(phase, members, without(members, without(heard, voters)))
}

// Symmetric reports whether the system treats all members alike.
func (s System) Symmetric() bool { return s.Read.bySize() && s.Write.bySize() && s.Fast.bySize() }

// Tally is the answers to one request, for people to read.
type Tally struct {
	Rule           Rule
	Members, Acked []process.ID
}

// String marks the members that have answered. It names others that would complete a quorum.
func (t Tally) String() string {
	var b strings.Builder
	for _, p := range t.Members {
		mark := "·"
		if Only(p).Enough(t.Members, t.Acked) {
			mark = "✓"
		}
		fmt.Fprintf(&b, "%v%s ", p, mark)
	}
	nearest := t.Rule.Pick(t.Members, append(both(t.Members, t.Acked), without(t.Members, t.Acked)...))
	switch {
	case t.Rule.Enough(t.Members, t.Acked):
		return b.String() + "is a quorum"
	case nearest == nil:
		return b.String() + "can never be a quorum"
	}
	return fmt.Sprintf("%sis a quorum with %v", b.String(), without(nearest, t.Acked))
}
