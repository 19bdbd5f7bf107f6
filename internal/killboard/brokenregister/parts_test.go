package brokenregister_test

import (
	"slices"
	"testing"

	"paxon/conformance"
	"paxon/internal/killboard/brokenregister"
	"paxon/register/registertest"
)

func TestFirstPartsFail(t *testing.T) { partsFail(t, brokenregister.Parts()[:2]) }

// The suite finds a violated property of every broken part.
func partsFail(t *testing.T, parts []brokenregister.Part) {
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
				err := registertest.Check(part.Factory, a)
				violated = append(violated, conformance.Properties(err)...)
				if slices.ContainsFunc(violated, part.Breaks) {
					return
				}
			}
			t.Errorf("expected one of %q, but it fails in %q", part.Properties, violated)
		})
	}
}
