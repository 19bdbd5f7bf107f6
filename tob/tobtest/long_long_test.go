//go:build long

package tobtest_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/internal/harness/sweep"
	"paxon/omega"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/tob/tobtest"
)

// The hunt has all other variants.
func TestThePapersVariantsPassTheLongRun(t *testing.T) {
	for _, name := range []string{"paxos", "winter", "spring", "summer", "fall", catalog.Default} {
		v, err := catalog.ByName(name)
		require.NoError(t, err)
		passesTheLongRun(t, name, v, tobtest.Assumed(v, 3))
	}
}

// A variant passes despite a weakness that its assumptions cover. CI takes every third case.
func TestTheLongRunKeepsToTheAssumptions(t *testing.T) {
	type weakness struct {
		name    string
		variant seasons.Variant
		assumed conformance.Assumptions
	}
	needsAll := seasons.Paxos()
	needsAll.Enough = func(_ bool, all, some []process.ID) bool { return len(some) == len(all) }
	realTimes := withOmega(func(_ *seasons.Host, c *omega.Config) { *c = seasons.DefaultOptions().Omega })
	for _, w := range sweep.Sample([]weakness{
		{"no crash", wornTimers(time.Hour), conformance.Assumptions{}},
		{"no recovery", seasons.CrashStop(), conformance.CrashStop()},
		{"quorums of all", needsAll, conformance.CrashRecovery()},
		{"no loss", uncappedBackOff(), conformance.Assumptions{Crashes: 1}},
		{"times of a real process", realTimes, conformance.CrashRecovery()},
		{"one process", seasons.Paxos(), tobtest.Assumed(seasons.Paxos(), 1)},
		{"two processes", seasons.Paxos(), tobtest.Assumed(seasons.Paxos(), 2)},
	}, 3) {
		passesTheLongRun(t, w.name, w.variant, w.assumed)
	}
}

func TestTheLongRunIsOnByDefault(t *testing.T) {
	sleeps := func() seasons.Variant { return wornTimers(time.Hour) }
	a := conformance.Assumptions{Crashes: 1, Loss: true, Seeds: 1, Schedules: 1}
	err := tobtest.Check(sleeps, a)
	require.ErrorContains(t, err, "(long, the leader is away after the calm)")
	require.NotContains(t, err.Error(), "Fit", "the leader is cut off, and not deaf")
	a.Layers = []string{tobtest.Long}
	require.Equal(t, err, tobtest.Check(sleeps, a), "the layer alone replays the failure")
}
