package suite_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/caspaxos/caspaxostest"
	"paxon/conformance"
	"paxon/internal/tooling/tabletest"
	"paxon/kv/ordered/orderedtest"
	"paxon/leader/leadertest"
	"paxon/machine/machinetest"
	"paxon/machine/machinetest/rig"
	"paxon/machine/survey"
	"paxon/machine/survey/surveytest"
	"paxon/retransmit/retransmittest"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob/tobtest"
)

const nothing = "the suite has checked nothing"

// allSuites adds the other suites to checks. Some get no part, because they are to build none.
func allSuites() map[string]func(a conformance.Assumptions) error {
	v := seasons.Paxos()
	all := checks(func(seasons.Host) {})
	all["links"] = func(a conformance.Assumptions) error { return retransmittest.Check(nil, a) }
	all["caspaxos"] = func(a conformance.Assumptions) error { return caspaxostest.Check(nil, a) }
	all["election"] = func(a conformance.Assumptions) error { return leadertest.CheckVariant(v, a) }
	all["machine"] = func(a conformance.Assumptions) error { return machinetest.Check(v, rig.Change{}, a) }
	all["survey"] = func(a conformance.Assumptions) error { return surveytest.Check(survey.With(v), a) }
	all["ordered"] = func(a conformance.Assumptions) error { return orderedtest.Check(nil, a) }
	all["table"] = func(a conformance.Assumptions) error { return tabletest.Check(tabletest.Change{}, a) }
	return all
}

func TestASuiteWithoutALayerOfItsOwnFails(t *testing.T) {
	for name, check := range allSuites() {
		foreign := tobtest.Long
		if name == "broadcast" {
			foreign = leadertest.Outputs
		}
		assert.ErrorContains(t, check(layer(foreign)), nothing, name)
	}
}

func TestASuiteWithNegativeSeedsFails(t *testing.T) {
	for name, check := range allSuites() {
		a := layer(conformance.Seeds)
		a.Seeds = -1
		assert.ErrorContains(t, check(a), nothing, name)
	}
}

func TestALayerThatTheAssumptionsLeaveEmptyFails(t *testing.T) {
	a := conformance.Assumptions{Layers: []string{conformance.Persistence}} // No process crashes.
	require.ErrorContains(t, allSuites()["register"](a), nothing)
}

func TestASuiteNeedNotCountItsRuns(t *testing.T) {
	counting := conformance.NewReport(layer(conformance.Script))
	require.True(t, counting.Begin(conformance.Script))
	require.NoError(t, counting.Err())
	require.NoError(t, conformance.NewReport(layer("mine")).Err(), "it selects by Assumptions.Does")
}

func TestTwoEmptyTracesShowNoDeterminism(t *testing.T) {
	f := conformance.Twice("Hygiene", 1, func(uint64, *sim.Trace) {})
	require.NotNil(t, f)
	require.Contains(t, f.Detail, "nothing was compared")
}
