package seasons

import (
	"errors"
	"fmt"
	"slices"

	"paxon/process"
	"paxon/quorum"
)

// ErrUnsound matches the errors of Variant.Check for a variant that can run, but does not do what it
// promises. Check returns one only if it has no other error. Earlier releases ran such variants, so a process
// still opens an existing directory, with a warning.
var ErrUnsound = errors.New("the variant is unsound")

// mostQuestions bounds the calls of a quorum rule in one search. They cover every way to split
// quorum.MaxEnumerated acceptors in two.
const mostQuestions = 2 << quorum.MaxEnumerated

// QuorumError is the error of a variant whose quorums do not meet. It matches ErrUnsound and Disjoint.
type QuorumError struct {
	Variant  string
	Disjoint *quorum.DisjointError
}

func (e *QuorumError) Error() string {
	text := fmt.Sprintf("in %s, %v", e.Variant, e.Disjoint)
	if e.Disjoint.Quorums[0].Phase == quorum.Write {
		text += ", or multi instead of fall"
	}
	return text
}

func (e *QuorumError) Unwrap() []error { return []error{ErrUnsound, e.Disjoint} }

// WithAnyQuorums returns a variant for which no check returns a *QuorumError. It is for lessons and tests
// that run a broken rule on purpose.
func (v Variant) WithAnyQuorums() Variant {
	v.anyQuorums = true
	return v
}

// CheckAmong is Check for processes with any numbers, in ascending order.
func (v Variant) CheckAmong(processes []process.ID) error {
	err := v.WithAnyQuorums().Check(len(processes))
	if err != nil {
		return err
	}
	return v.checkQuorums(processes)
}

// checkEdit is CheckAmong for a cluster that runs. It has no ErrUnsound other than that of the new quorums.
func (v Variant) checkEdit(members []process.ID) error {
	err := v.CheckAmong(members)
	if errors.Is(err, ErrUnsound) {
		return v.checkQuorums(members)
	}
	return err
}

// checkQuorums returns a *QuorumError if it finds quorums that must meet among the processes, and do not.
func (v Variant) checkQuorums(processes []process.ID) error {
	if v.Enough == nil && v.Quorums == nil || v.Disks || v.Rows || v.anyQuorums || len(processes) == 0 {
		return nil // With disks or rows, the rule only elects the leader.
	}
	acceptors := v.Roles.AcceptorsOf(processes)
	var found *quorum.DisjointError
	if v.Quorums != nil {
		err := v.Quorums.Check(acceptors)
		if err == nil && v.Permission {
			err = v.Quorums.WritesMeet(acceptors)
		}
		if err == nil && len(acceptors) > quorum.MaxEnumerated {
			return nil // Enough follows the system, so a long search would only delay each edit.
		}
		found, _ = errors.AsType[*quorum.DisjointError](err)
	}
	if found == nil && v.Enough != nil {
		if found = missesAWrite(v.Enough, quorum.Read, acceptors); found == nil && v.Permission {
			found = missesAWrite(v.Enough, quorum.Write, acceptors)
		}
	}
	if found == nil {
		return nil
	}
	return &QuorumError{Variant: v.Name, Disjoint: found}
}

// missesAWrite looks for a quorum of a phase and a write quorum without a common member. Both begin as all
// acceptors, and each acceptor leaves one that can do without it. For sizes and grids, the first try decides.
func missesAWrite(enough process.Quorums, phase quorum.Phase, all []process.ID) *quorum.DisjointError {
	// A rule may know only the founders. Commands try other numbers, and the simulator reports such a panic.
	defer func() { _ = recover() }()
	pair := []quorum.Quorum{{Phase: phase, Members: all}, {Phase: quorum.Write, Members: all}}
	questions := 0
	holds := func(q quorum.Quorum) bool {
		questions++
		return questions <= mostQuestions && enough(q.Phase == quorum.Read, all, q.Members)
	}
	var split func(common []process.ID) bool
	split = func(common []process.ID) bool {
		if len(common) == 0 {
			return true
		}
		for i, q := range slices.Backward(pair) {
			if pair[i].Members = outside(q.Members, common[:1]); holds(pair[i]) && split(common[1:]) {
				return true
			}
			pair[i] = q
		}
		return false
	}
	if holds(pair[0]) && holds(pair[1]) && split(all) {
		return &quorum.DisjointError{Quorums: pair}
	}
	return nil
}
