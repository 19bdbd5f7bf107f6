package seasons

import (
	"slices"

	"paxon/process"
	"paxon/quorum"
)

// Correct is how many of so many processes must be correct for the variant to make progress, whichever
// these are. With Enough or Roles it tries all sets of processes. Some smaller sets may be enough as well:
// see Progresses.
func (v Variant) Correct(processes int) int {
	if v.byNumber() {
		return v.number(processes)
	}
	all := quorum.Processes(processes)
	faulty := 1
	for faulty < processes && v.withoutAny(all, all, 0, faulty) {
		faulty++
	}
	return processes - faulty + 1
}

// Usual is the number of processes that the variant runs with, where others run with so many. With Roles that
// list processes it is their number. With Liars it is at least the number that tolerates one, if the
// variant takes such a number.
func (v Variant) Usual(processes int) int {
	const most = 64
	for n := processes; v.Liars != nil && n < most; n++ {
		if v.Check(n) == nil && v.Liars(n) >= 1 {
			return v.Roles.Processes(n)
		}
	}
	return v.Roles.Processes(processes)
}

// Progresses reports whether the variant makes progress if some of all processes are correct, and the
// others faulty.
func (v Variant) Progresses(all, some []process.ID) bool {
	if v.byNumber() {
		return len(some) >= v.number(len(all))
	}
	return (v.Faulty == nil || len(all)-len(some) <= v.Faulty(len(all))) &&
		(v.Roles.Assisted() || v.Roles.counting(v.Enough).Both(all, some)) && v.Roles.staffed(all, some)
}

// byNumber reports whether only the number of correct processes matters, and not which they are.
func (v Variant) byNumber() bool {
	return v.Roles == nil && (v.Enough == nil || v.Disks && !v.MajorityLeads)
}

func (v Variant) number(processes int) int {
	switch {
	case v.Faulty != nil:
		return processes - v.Faulty(processes)
	case v.Disks && !v.MajorityLeads:
		return 1
	}
	return process.Majority(processes)
}

// withoutAny reports whether the variant makes progress without a number of the processes in some,
// whichever these are. Only processes from an index on are left out.
func (v Variant) withoutAny(all, some []process.ID, from, number int) bool {
	if number == 0 {
		return v.Progresses(all, some)
	}
	for i := from; i <= len(some)-number; i++ {
		if !v.withoutAny(all, slices.Delete(slices.Clone(some), i, i+1), i, number-1) {
			return false
		}
	}
	return true
}
