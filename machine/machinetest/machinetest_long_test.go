//go:build long

package machinetest_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/internal/harness/sweep"
	"paxon/internal/killboard/brokenmachine"
	"paxon/machine/machinetest"
	"paxon/machine/machinetest/rig"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
)

func TestEveryComposition(t *testing.T) {
	seeds := sweep.Size(3, seedsOfAComposition)
	compositionsConform(t, seeds, func(name string) bool { return name != "paxos" })
}

// The leader here retires a process by the checkpoints of the broadcast alone.
func TestRunsWithEditsFindAStateThatLeaves(t *testing.T) {
	c := sim.DefaultConfig(seasons.Paxos(), 2)
	c.Edits = sim.DefaultEdits
	blind := rig.Change{Parts: func(r *rig.Replica, _ *rig.Parts) { r.Part().TOB().Editing.HasState = nil }}
	for seed := uint64(2); seed < 6000; seed += 3 {
		v := machinetest.Hunt(c, blind, seed, nil).Violation
		if v == nil {
			continue
		}
		t.Log(seed, v.Detail)
		require.Nil(t, machinetest.Hunt(c, rig.Change{}, seed, nil).Violation)
		if v.Property == machinetest.Progress {
			return
		}
		require.Equal(t, sim.InTheEnd, v.Property, "an edit may stall first, as its newcomer gets no state")
	}
	require.Fail(t, "no run has lost the state")
}

func TestRunsMakeAllMarks(t *testing.T) {
	c := sim.DefaultConfig(seasons.Paxos(), 3)
	c.Coverage = true
	missing := sim.SometimesInMachines(c.Variant)
	require.Contains(t, missing, sim.StartedHalfRestored)
	for seed := uint64(0); seed < 500 && len(missing) > 0; seed++ {
		r := machinetest.Hunt(c, rig.Change{}, seed, nil)
		require.Nil(t, r.Violation, "seed %d", seed)
		missing = r.Machine.Missing(missing)
	}
	require.Empty(t, missing)
}

// CI takes one steward.
func TestBrokenStewardsFall(t *testing.T) {
	lacksJoins := func(p brokenmachine.Part) bool { return !p.Change.Joins }
	stewards := slices.DeleteFunc(brokenmachine.Parts(), lacksJoins)
	for _, p := range stewards[:sweep.Size(1, len(stewards))] {
		t.Run(p.Name, func(t *testing.T) { falls(t, p.Change, conformance.Seeds, p.Properties[0]) })
	}
}

func TestBrokenPartsFallByTheirFirstProperty(t *testing.T) {
	for _, p := range brokenmachine.Parts() {
		if p.Change.Joins { // TestBrokenStewardsFall has these.
			continue
		}
		t.Run(p.Name, func(t *testing.T) {
			if p.Source != "" || p.Breaks(rig.Alone) || p.Change.Edits || p.Change.Liars {
				falls(t, p.Change, conformance.Script, p.Properties[0])
			} else {
				falls(t, p.Change, conformance.Seeds, p.Properties[0])
			}
		})
	}
}

func TestFindingsOfTheHunt(t *testing.T) {
	const leaderless = "byzantine=leaderless+fall"
	for _, f := range []struct {
		what, variant    string
		processes, liars int
		links            sim.Linking
		seeds            []uint64
	}{
		{"commands are relayed singly", "byzantine", 4, 0, sim.MixedLinks, []uint64{1798638527000365}},
		{"repetitions fill a line", "byzantine", 4, 1, sim.ThinLinks, []uint64{6, 59}},
		{"repeated votes fill a line", leaderless, 11, 2, sim.MixedLinks, []uint64{1798640112000178}},
		{"the queue outlasts its clients", "byzantine", 7, 2, sim.MixedLinks, []uint64{1798652857000653}},
		{"so does that of few processes", "byzantine+fall", 5, 0, sim.MixedLinks, []uint64{10017}},
		{"also without liars", "fall+spring+summer", 5, 0, sim.MixedLinks, []uint64{1799432635003869}},
		{"a checkpoint awaits a catch-up", leaderless, 11, 2, sim.MixedLinks, []uint64{1798674567001133}},
	} {
		v, err := catalog.ByName(f.variant)
		require.NoError(t, err)
		c := sim.UsualConfig(v, f.processes)
		c.Liars, c.Links = f.liars, f.links
		for _, seed := range f.seeds {
			assert.Nil(t, machinetest.Hunt(c, rig.Change{}, seed, nil).Violation, "%s: seed %d", f.what, seed)
		}
	}
}

// The holder of the term is the deviant of this run, and stops while another machine is slow.
func TestAHolderThatDiffersMayLoseItsTerm(t *testing.T) {
	v, err := catalog.ByName("byzantine")
	require.NoError(t, err)
	c := sim.UsualConfig(v, 4)
	c.Faults, c.Duration = sim.Faults{Partitions: true}, 5*time.Millisecond
	require.Nil(t, machinetest.Hunt(c, rig.Change{}, 5789, nil).Violation)
}
