//go:build long

package machinetest_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine/machinetest"
	"paxon/machine/machinetest/rig"
	"paxon/seasons/catalog"
	"paxon/sim"
)

// A fetch fails here because the liar sends another image than the confirmed one, or none.
func TestRunsBesideALiarInstallImages(t *testing.T) {
	v, err := catalog.ByName("byzantine+fall")
	require.NoError(t, err)
	c := sim.DefaultConfig(v, 4)
	c.Coverage, c.Liars = true, 1
	missing := []sim.MachineMark{sim.ImageInstalled, sim.ImageRestored, sim.FetchFailed, sim.CommandRepeated}
	for seed := uint64(0); seed < 500 && len(missing) > 0; seed++ {
		r := machinetest.Hunt(c, rig.Change{}, seed, nil)
		require.Nil(t, r.Violation, "seed %d", seed)
		missing = r.Machine.Missing(missing)
	}
	require.Empty(t, missing)
}
