package brokenconsensus_test

import (
	"slices"
	"testing"

	"paxon/conformance"
	"paxon/consensus/consensustest"
	"paxon/internal/killboard/brokenconsensus"
)

func TestSomePartsFail(t *testing.T) { partsFail(t, brokenconsensus.Parts()[1:10]) }

// The suite fails every part in a property that it breaks.
func partsFail(t *testing.T, parts []brokenconsensus.Part) {
	t.Helper()
	for _, part := range parts {
		t.Run(part.Name, func(t *testing.T) {
			t.Parallel()
			a := part.Assumptions
			a.Until, a.Schedules = part.Properties, 300
			var violated []string
			for _, layer := range []string{ // The quickest first.
				conformance.Script, conformance.Hygiene, conformance.Persistence, conformance.Seeds,
				conformance.Attempts, conformance.Branches, conformance.Exhaustive,
			} {
				a.Layers = []string{layer}
				err := consensustest.CheckOver(part.Factory, part.Registers, a)
				violated = append(violated, conformance.Properties(err)...)
				if slices.ContainsFunc(violated, part.Breaks) {
					return
				}
			}
			t.Errorf("expected one of %q, but it fails in %q", part.Properties, violated)
		})
	}
}
