package explore

import (
	"fmt"
	"slices"
	"strings"

	"paxon/internal/tooling/scope"
	"paxon/process"
	"paxon/quorum"
	"paxon/seasons"
	"paxon/sim"
)

// This is the only file that chooses by the seasons of a variant. The code behind each choice is in the files
// named with_*.go. All other files read the plan.

// plan is what a search does with a variant.
type plan struct {
	variant seasons.Variant
	disks   int // Shared ones.
	// suspicions is Model.Suspicions, unless the bounds ask for another number.
	suspicions int
	// leads reports whether a process may be elected.
	leads func(p process.ID) bool
	// checkpoints says that heartbeats must report checkpoints, because acceptors without a history forget by
	// them.
	checkpoints bool
	// narrow may bound a model of the broadcast further.
	narrow func(m Model, v seasons.Variant, b BroadcastBounds) Model
	// noMachine says what a replicated machine would need. It is empty if one can be searched.
	noMachine string
}

// sharedDisks is the number of disks of a variant that has any. A majority of them is not all.
const sharedDisks = 3

// planFor makes the plan of a variant.
func planFor(v seasons.Variant) *plan {
	p := &plan{
		variant: v, suspicions: 1, leads: v.Roles.Proposes, checkpoints: v.Roles != nil,
		narrow: func(m Model, _ seasons.Variant, _ BroadcastBounds) Model { return m },
	}
	if v.Disks {
		p.disks = sharedDisks
	}
	if v.Preordered {
		p.narrow = untilStable
	}
	if v.Preordered || hasOffers(v) { // Their searches are large, and one suspicion multiplies the states.
		p.suspicions = 0
	}
	switch {
	case v.Rows:
		p.noMachine = "a variant without a table of counters"
	case !scope.Uses(v, scope.Consensus): // The scenes steer the messages of proposes.
		p.noMachine = "a variant that decides by proposes"
	case v.Disks || !v.Symmetric():
		p.noMachine = "a variant without shared disks or unequal processes"
	}
	return p
}

// model is what all models of the variant have in common: its faults and its properties.
func (p *plan) model(b Bounds) Model {
	v := p.variant
	m := Model{
		Processes: b.Processes, Volatile: v.Storage != seasons.Stable, Disks: p.disks,
		Crashes: b.Crashes, Crashing: -1, Suspicions: p.suspicions,
		Calls: make([][]Call, b.Processes), Dead: answered,
	}
	m.Properties = func(only string) Properties {
		unseen := sim.NewProperties(b.Processes)
		unseen.Only = only
		unseen.Assume(v, quorum.Processes(b.Processes))
		return unseen
	}
	if v.Recovers {
		m.Recoveries = b.Recoveries
	}
	if v.Crashes != nil {
		m.Crashing = v.Crashes(b.Processes)
	}
	for q := len(b.Rounds) + 1; q <= b.Processes && v.Symmetric(); q++ {
		m.Symmetric = append(m.Symmetric, process.ID(q))
	}
	return m
}

// possible leaves out the marks of aborts if the variant has no rounds.
func (p *plan) possible(marks []Mark) []Mark {
	return slices.DeleteFunc(marks, func(m Mark) bool {
		return !scope.Uses(p.variant, scope.Registers) && strings.HasSuffix(m.Name, "aborts")
	})
}

// checkScene returns an error if a scene of a replicated machine cannot be played with the variant.
func (p *plan) checkScene(s Scene) error {
	switch v := p.variant; {
	case p.noMachine != "":
		return fmt.Errorf("a machine on %s: expected %s", v.Name, p.noMachine)
	case !v.Recovers && s.restarts():
		return fmt.Errorf("the scene %s on %s: expected a variant whose processes restart", s.Name, v.Name)
	}
	return p.variant.Check(MachineProcesses)
}
