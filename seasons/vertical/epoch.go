package vertical

import (
	"slices"
	"strings"

	"paxon/process"
	"paxon/register"
)

// epoch is the last one that this process has begun.
type epoch struct {
	ballot  register.Round // Its number is 0 before the first epoch.
	members members        // Empty until the master has recorded them.
	earlier lineage        // The master's value before that.
	open    bool           // READALL has committed, so proposes go ahead.
	lostTo  register.Round // The highest round that has aborted an operation, zero if none has.
}

// members is a set of processes in ascending order, such as "p1+p3".
type members string

// lineage is sets of members, each once, such as "p1+p2 p1+p3". It is empty before the first epoch.
type lineage string

// choose picks f + 1 of n processes: this one, and the first others that have answered.
func choose(self process.ID, answered []process.ID, n int) members {
	others := slices.DeleteFunc(slices.Clone(answered), func(p process.ID) bool { return p == self })
	var names []string
	for _, p := range slices.Sorted(slices.Values(append(others[:n-process.Majority(n)], self))) {
		names = append(names, p.String())
	}
	return members(strings.Join(names, "+"))
}

func (m members) size() int { return strings.Count(string(m), "+") + 1 }

func (m members) has(p process.ID) bool {
	for name := range strings.SplitSeq(string(m), "+") {
		if name == p.String() {
			return true
		}
	}
	return false
}

// among counts the members among distinct processes.
func (m members) among(some []process.ID) (n int) {
	for _, p := range some {
		if m.has(p) {
			n++
		}
	}
	return n
}

func (l lineage) sets() (all []members) {
	for set := range strings.FieldsSeq(string(l)) {
		all = append(all, members(set))
	}
	return all
}

func (l lineage) has(p process.ID) bool {
	return slices.ContainsFunc(l.sets(), func(m members) bool { return m.has(p) })
}

// with adds a set. One copy answers for all epochs with the same members, so the lineage has them once.
func (l lineage) with(m members) lineage {
	if slices.Contains(l.sets(), m) {
		return l
	}
	return lineage(strings.TrimSpace(string(l) + " " + string(m)))
}

// enough is the quorum rule: one member of each earlier epoch reads, and all members of this one write.
func (e *epoch) enough(reading bool, all, acked []process.ID) bool {
	switch {
	case e.ballot.Number == 0:
		return len(acked) >= process.Majority(len(all))
	case reading:
		return !slices.ContainsFunc(e.earlier.sets(), func(m members) bool { return m.among(acked) == 0 })
	}
	return e.members.among(acked) == e.members.size()
}
