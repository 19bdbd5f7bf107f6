//go:build long

package explore_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/explore"
	"paxon/internal/harness/sweep"
	"paxon/internal/killboard/brokenconsensus"
	"paxon/internal/killboard/brokenregister"
	"paxon/seasons"
	"paxon/sim/replay"
)

// brokenVariants has each broken register and consensus in its composition, under the name of the part.
func brokenVariants(t *testing.T) (all []seasons.Variant) {
	t.Helper()
	for _, p := range brokenregister.Parts() {
		if p.Name == "chance" { // It is not deterministic, so two searches of it cannot be compared.
			continue
		}
		v, err := replay.In(nil).Variant(p.In)
		require.NoError(t, err)
		v.Name, v.Registers = "register/"+p.Name, p.Factory
		if within := p.Assumptions.Within; within != nil {
			v.Own, v.Crashes = within.Own, within.Crashes
		}
		all = append(all, v)
	}
	for _, p := range brokenconsensus.Parts() {
		v, err := replay.In(nil).Variant(p.In)
		require.NoError(t, err)
		v.Name, v.Registers, v.Consensus = "consensus/"+p.Name, p.Registers, p.Factory
		all = append(all, v)
	}
	return all
}

// tinyBounds have two proposers, a second round, or a restart.
func tinyBounds() []explore.Bounds {
	return []explore.Bounds{
		{Processes: 3, Rounds: []int{1, 1}, Instances: 1},
		{Processes: 2, Rounds: []int{2, 1}, Instances: 1},
		{Processes: 3, Rounds: []int{1}, Instances: 1, Crashes: 1, Recoveries: 1},
		{Processes: 2, Rounds: []int{1, 1}, Instances: 1, Crashes: 1, Recoveries: 1},
	}
}

// No broken part is complete with the reduction dead, and violated without it.
func TestDeadHidesNoBrokenPart(t *testing.T) {
	const stride = 16
	countLateAnswers := []string{"register/any-answer", "consensus/rounds-restart"}
	for i, v := range brokenVariants(t) {
		needsLate := slices.Contains(countLateAnswers, v.Name)
		if !needsLate && !sweep.Takes(i, stride) {
			continue
		}
		t.Run(v.Name, func(t *testing.T) {
			fell := false
			for _, b := range tinyBounds() {
				fell = fallsWithDead(t, explore.Consensus(v, b), b) || fell
				if strings.HasPrefix(v.Name, "register/") && len(b.Rounds) == 1 {
					fell = fallsWithDead(t, explore.Registers(v, b), b) || fell
				}
			}
			require.True(t, fell || !needsLate, "the bounds hold no violation")
		})
	}
}

// fallsWithDead searches with all reductions. If that is complete, a search without dead must find nothing.
func fallsWithDead(t *testing.T, m explore.Model, b explore.Bounds) bool {
	t.Helper()
	const mostStates = 40_000
	c := explore.Config{Model: m, Reductions: explore.AllReductions(), States: mostStates}
	with := search(t, c)
	if complete := with.Violation == nil && with.Cut == ""; complete {
		c.Reductions.Dead, c.States = false, 0
		require.Nil(t, search(t, c).Violation, "complete with dead, in %+v", b)
	}
	return with.Violation != nil
}
