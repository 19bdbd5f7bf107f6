package brokenleader

import (
	"slices"

	"paxon/leader"
	"paxon/omega"
	"paxon/process"
	"paxon/seasons"
)

// elected is a leader election that is one function.
type elected func() (process.ID, bool)

func (e elected) Leader() (process.ID, bool) { return e() }

// nobody never elects a leader.
func nobody(seasons.Host, omega.Part) leader.Leader {
	return elected(func() (process.ID, bool) { return 0, false })
}

// self makes every process its own leader.
func self(h seasons.Host, _ omega.Part) leader.Leader {
	return elected(func() (process.ID, bool) { return h.Net.Self(), true })
}

// smallestID elects p1, even while it is down.
func smallestID(h seasons.Host, _ omega.Part) leader.Leader {
	return elected(func() (process.ID, bool) { return h.Net.All()[0], true })
}

// firstForEver keeps the first leader for ever.
func firstForEver(_ seasons.Host, o omega.Part) leader.Leader {
	var first process.ID
	return elected(func() (process.ID, bool) {
		if first == 0 {
			first, _ = o.Trusted()
		}
		return first, first != 0
	})
}

// minority elects the smallest process that the Ω of any process names. Fig. 17 asks for a majority.
func minority(_ seasons.Host, o omega.Part) leader.Leader {
	return elected(func() (process.ID, bool) {
		named := slices.DeleteFunc(slices.Clone(o.Outputs()), func(p process.ID) bool { return p == 0 })
		if len(named) == 0 {
			return 0, false
		}
		return slices.Min(named), true
	})
}

// halfOfTheVotes elects the first process that two votes of five name. p1 has two votes, and the others
// have one each.
func halfOfTheVotes(h seasons.Host, o omega.Part) leader.Leader {
	return elected(func() (process.ID, bool) {
		outputs := o.Outputs()
		votes := map[process.ID]int{}
		for i, p := range o.(omega.Sourced).Sources() { //nolint:forcetypeassert // The suite's are.
			votes[outputs[i]]++
			if p == 1 {
				votes[outputs[i]]++
			}
		}
		for _, p := range h.Net.All() {
			if votes[p] >= 2 {
				return p, true
			}
		}
		return 0, false
	})
}

// unanimity elects a process only if all outputs of Ω name it. One unstable process can prevent that
// for ever.
func unanimity(_ seasons.Host, o omega.Part) leader.Leader {
	return elected(func() (process.ID, bool) {
		outputs := o.Outputs()
		for _, p := range outputs {
			if p == 0 || p != outputs[0] {
				return 0, false
			}
		}
		return outputs[0], true
	})
}

// smallestEpoch elects the process that has recovered least often, even while it is down.
func smallestEpoch(h seasons.Host, o omega.Part) leader.Leader {
	return elected(func() (process.ID, bool) {
		return slices.MinFunc(h.Net.All(), func(p, q process.ID) int {
			return int(o.Epoch(p)) - int(o.Epoch(q))
		}), true
	})
}

// startsOmega starts the process's Ω in the constructor, though Ω is not its own part to start.
func startsOmega(_ seasons.Host, o omega.Part) leader.Leader {
	o.Start()
	return leader.New(o)
}
