package vertical

import (
	"fmt"
	"slices"

	"paxon/process"
	"paxon/register"
)

// The names of the properties: see the package comment.
const (
	Lineage  = "VP1 Lineage"
	Handover = "VP2 Handover"
)

// begins is the fact that the master has recorded an epoch.
type begins struct {
	ballot  register.Round
	members members
	earlier lineage
}

// holds is the fact that a member of an epoch has durably delivered all instances below one.
type holds struct {
	ballot register.Round
	below  register.Instance
}

// completes is the fact that a leader calls its epoch complete. Earlier epochs decide no instance from
// unused on.
type completes struct {
	ballot  register.Round
	members members
	unused  register.Instance
}

func (f begins) String() string    { return fmt.Sprintf("begins(%v,%s)", f.ballot, f.members) }
func (f holds) String() string     { return fmt.Sprintf("holds(L%d,%v)", f.below, f.ballot) }
func (f completes) String() string { return fmt.Sprintf("completes(%v,%s)", f.ballot, f.members) }

func (begins) Judge() process.Judge    { return &judge{} }
func (holds) Judge() process.Judge     { return &judge{} }
func (completes) Judge() process.Judge { return &judge{} }

type judge struct {
	epochs   []begins         // In ascending order of their ballots.
	complete []register.Round // In ascending order.
	held     map[holds][]process.ID
}

func (*judge) Checks(f process.Fact) []string {
	if _, is := f.(begins); is {
		return []string{Lineage}
	}
	return []string{Handover}
}

func (j *judge) See(p process.ID, f process.Fact, fail func(property, format string, args ...any)) {
	switch f := f.(type) {
	case begins:
		for _, other := range j.epochs {
			j.checkLineage(other, f, fail)
			j.checkLineage(f, other, fail)
		}
		j.epochs = append(j.epochs, f)
		slices.SortFunc(j.epochs, func(a, b begins) int { return a.ballot.Compare(b.ballot) })
	case holds:
		if j.held == nil {
			j.held = map[holds][]process.ID{}
		}
		j.held[f] = slices.Compact(slices.Sorted(slices.Values(append(j.held[f], p))))
	case completes:
		if held := j.held[holds{f.ballot, f.unused}]; f.members.among(held) < f.members.size() {
			fail(Handover, "epoch %v of %s is complete, but only %v have durably delivered all below L%d",
				f.ballot, f.members, held, f.unused)
		}
		j.complete = append(j.complete, f.ballot)
		slices.SortFunc(j.complete, register.Round.Compare)
	}
}

func (j *judge) checkLineage(first, second begins, fail func(property, format string, args ...any)) {
	between := func(k register.Round) bool { return first.ballot.Less(k) && k.Less(second.ballot) }
	if first.ballot.Less(second.ballot) && !slices.Contains(second.earlier.sets(), first.members) &&
		!slices.ContainsFunc(j.complete, between) {
		fail(Lineage, "epoch %v asks %q, but not the earlier epoch %v of %s", second.ballot, second.earlier,
			first.ballot, first.members)
	}
}
