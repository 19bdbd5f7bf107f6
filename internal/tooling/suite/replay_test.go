package suite_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/internal/killboard/brokenomega"
	"paxon/internal/killboard/brokenretransmit"
	"paxon/internal/killboard/brokentob"
	"paxon/internal/tooling/tabletest"
	"paxon/kv/ordered/orderedtest"
	"paxon/leader"
	"paxon/leader/leadertest"
	"paxon/omega"
	"paxon/omega/omegatest"
	"paxon/process"
	"paxon/retransmit/retransmittest"
	"paxon/seasons"
	"paxon/tob/tobtest"
)

type nobody struct{}

func (nobody) Leader() (process.ID, bool) { return 0, false }

func whole(v seasons.Variant) func(a conformance.Assumptions) error {
	return func(a conformance.Assumptions) error {
		return tobtest.Check(func() seasons.Variant { return v }, a)
	}
}

// assertReplays follows the recipe of docs/verification.md for each failure of a layer.
func assertReplays(t *testing.T, name, of string, check func(a conformance.Assumptions) error) {
	t.Helper()
	failures := conformance.Failures(check(layer(of)))
	assert.NotEmpty(t, failures, name)
	for _, f := range failures {
		a := layer(f.Layer)
		a.Seeds = 1
		if of == conformance.Seeds {
			_, err := fmt.Sscanf(f.Replay, "seed %d", &a.FirstSeed)
			require.NoError(t, err)
			assert.GreaterOrEqual(t, a.FirstSeed, layer(of).FirstSeed, name)
		}
		assert.Contains(t, conformance.Properties(check(a)), f.Property, name)
	}
}

func TestEachFailureReplays(t *testing.T) {
	for name, check := range hosting(panics) {
		assertReplays(t, name, conformance.Seeds, check)
	}
	leaderless := seasons.Paxos()
	leaderless.Leader = func(seasons.Host, omega.Part) leader.Leader { return nobody{} }
	assertReplays(t, "progress", conformance.Seeds, whole(leaderless))
	assertReplays(t, "broadcast", conformance.Script, whole(brokentob.SpeaksTooSoon(seasons.Paxos())))
	assertReplays(t, "omega", conformance.Script, func(a conformance.Assumptions) error {
		return omegatest.Check(brokenomega.BeatsTooSoon, a)
	})
	assertReplays(t, "links", conformance.Script, func(a conformance.Assumptions) error {
		return retransmittest.Check(brokenretransmit.Greets, a)
	})
}

func TestALayerThatNoSuiteHasIsAnError(t *testing.T) {
	var unchanged tabletest.Change
	all := hosting(panics)
	all["links"] = func(a conformance.Assumptions) error { return retransmittest.Check(nil, a) }
	all["ordered"] = func(a conformance.Assumptions) error { return orderedtest.Check(nil, a) }
	all["table"] = func(a conformance.Assumptions) error { return tabletest.Check(unchanged, a) }
	for name, check := range all {
		const want = `no suite has the layer "seed": set Assumptions.Layers to some of script, exhaustive`
		require.ErrorContains(t, check(layer("seed")), want, name)
		lacking := tobtest.Long
		if name == "broadcast" {
			lacking = leadertest.Outputs
		}
		assert.Empty(t, conformance.Failures(check(layer(lacking))), name)
	}
}

func TestAnOwnSuiteMayHaveOwnLayers(t *testing.T) {
	a := layer("mine")
	report := conformance.NewReport(a)
	assert.True(t, report.Begin("mine"))
	require.NoError(t, report.Err())
	assert.Empty(t, omegatest.Failures(brokenomega.Sound, a))
}
