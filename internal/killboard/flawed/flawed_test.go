package flawed_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/killboard/flawed"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
)

const fewSeeds = 100

func TestFrequentFlawsFall(t *testing.T) { fall(t, withSeeds(1, fewSeeds)) }

// withSeeds lists the flaws whose Seeds are in a range. A script or a search shows a flaw without seeds.
func withSeeds(least, most uint64) []flawed.Composition {
	outside := func(c flawed.Composition) bool { return c.Seeds < least || c.Seeds > most }
	return slices.DeleteFunc(flawed.All(), outside)
}

// fall shows that the monitors see each of some flaws.
func fall(t *testing.T, flaws []flawed.Composition) {
	t.Helper()
	require.NotEmpty(t, flaws)
	for _, c := range flaws {
		t.Run(c.Name, func(t *testing.T) {
			t.Parallel()
			tried := max(10*c.Seeds, 2000)
			for seed := range tried {
				if r := sim.Run(c.Config(), seed, nil); c.Kills(r) {
					require.Less(t, seed, c.Seeds,
						"%s still falls, but later: raise its Seeds in package flawed to %d", c.Name, 2*seed)
					t.Logf("seed %d: %v", seed, r.Violation)
					return
				}
			}
			require.Fail(t, "it survives", "%d seeds: a monitor has gone blind, or the runs miss the flaw. "+
				"Mend the monitor, or renew the flaw's Narrow", tried)
		})
	}
}

// A script shows its flaw, and finds nothing in the composition without it.
func TestScripts(t *testing.T) {
	for _, c := range flawed.All() {
		if c.Script == nil {
			continue
		}
		require.True(t, c.Kills(sim.Result{Violation: c.Script(c.Variant)}), c.Name)
		sound, err := catalog.ByName(c.Sound)
		require.NoError(t, err, c.Name)
		require.Nil(t, c.Script(sound), c.Name)
	}
}

func TestNames(t *testing.T) {
	seen := map[string]bool{}
	for _, c := range flawed.All() {
		require.False(t, seen[c.Name], "%s is there twice", c.Name)
		seen[c.Name] = true
		require.Regexp(t, `^[a-z0-9+-]+$`, c.Name)
		require.NotEmpty(t, c.Broken, c.Name)
		require.NotEmpty(t, c.Properties, c.Name)
		require.NoError(t, c.Variant.Check(c.Processes), c.Name)
		require.Equal(t, flawed.Prefix+c.Name, c.Variant.Name)
		for _, name := range []string{c.Name, c.Variant.Name} {
			found, err := flawed.ByName(name)
			require.NoError(t, err)
			require.Equal(t, c.Flaw, found.Flaw)
		}
	}
	_, err := flawed.ByName("broken/nothing")
	require.ErrorContains(t, err, `unknown broken variant "broken/nothing": expected one of broken/`)
}

// TestKills shows that what a flaw does not break is not taken for it.
func TestKills(t *testing.T) {
	c, err := flawed.ByName("minority")
	require.NoError(t, err)
	require.False(t, c.Kills(sim.Result{}))
	require.False(t, c.Kills(sim.Result{Violation: &sim.Violation{Property: sim.Validity}}))
	require.True(t, c.Kills(sim.Result{Violation: &sim.Violation{Property: sim.WriteCommit}}))
	require.Nil(t, sim.Run(sim.DefaultConfig(seasons.Paxos(), 3), 0, nil).Violation)
}

// The commands and the lessons check a variant before they run it.
func TestNoFlawIsRefusedAsUnsound(t *testing.T) {
	for _, c := range flawed.All() {
		for n := 1; n <= 7; n++ {
			require.NotErrorIs(t, c.Variant.Check(n), seasons.ErrUnsound, c.Name)
		}
	}
}
