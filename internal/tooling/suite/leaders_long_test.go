//go:build long

package suite_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/conformance"
	"paxon/examples/preferred"
	"paxon/internal/killboard/brokenmachine"
	"paxon/internal/killboard/brokensurvey"
	"paxon/machine/machinetest"
	"paxon/machine/machinetest/rig"
	"paxon/machine/survey"
	"paxon/machine/survey/surveytest"
	"paxon/process"
	"paxon/seasons"
)

// assertOneVerdict demands that the scripts of a suite judge a variant alike, whichever process leads.
func assertOneVerdict(t *testing.T, name string, v seasons.Variant, check func(v seasons.Variant) error) {
	t.Helper()
	passes := check(v) == nil
	for _, order := range [][]process.ID{{2, 1, 3}, {3, 2, 1}} {
		err := check(preferred.Season(order...).Apply(v))
		assert.Equal(t, passes, err == nil, "%s, in the order %v: %v", name, order, err)
	}
}

func TestTheScriptsOfReadsAskWhoLeads(t *testing.T) {
	check := func(v seasons.Variant) error { return surveytest.Check(v, layer(conformance.Script)) }
	assertOneVerdict(t, "sound reads", survey.With(seasons.Paxos()), check)
	for _, part := range brokensurvey.Parts() {
		assertOneVerdict(t, part.Name, part.Variant, check)
	}
}

func TestTheScriptsOfMachinesAskWhoLeads(t *testing.T) {
	sound := brokenmachine.Part{
		Name:   "a sound replica",
		Change: rig.Change{Edits: true},
	}
	for _, part := range append(brokenmachine.Parts(), sound) {
		if part.Change.Liars {
			continue // Its views choose the leader.
		}
		assertOneVerdict(t, part.Name, part.Variant(), func(v seasons.Variant) error {
			return machinetest.Check(v, part.Change, layer(conformance.Script))
		})
	}
}
