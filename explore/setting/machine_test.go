//go:build long

package setting_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/explore"
	"paxon/explore/setting"
	"paxon/machine/machinetest/rig"
)

func TestThePropertiesOfMachinesFall(t *testing.T) {
	var violated []string
	for _, f := range setting.MachineFallen() {
		t.Run(f.Variant, func(t *testing.T) { falls(t, f) })
		violated = append(violated, f.Violates)
		require.True(t, slices.ContainsFunc(setting.Table(), func(r setting.Row) bool {
			return r.Variant == "paxos" && r.Scene == f.Scene && r.Machine == f.Machine &&
				r.Crashes >= f.Crashes
		}), "the table has the sound counterpart of %s", f.Variant)
	}
	require.Subset(t, violated, []string{rig.Same, rig.Once, rig.Imaged, rig.Alone, rig.Fenced, rig.Agreed})
}

// The complete searches of most scenes are too long for a test.
func TestEachSceneBegins(t *testing.T) {
	for _, scene := range setting.Scenes() {
		i := slices.IndexFunc(setting.Table(), func(r setting.Row) bool { return r.Scene == scene })
		require.GreaterOrEqual(t, i, 0, scene)
		c, err := setting.Table()[i].Config()
		require.NoError(t, err)
		c.Depth = 2
		r, err := explore.Run(t.Context(), c)
		require.NoError(t, err)
		require.Nil(t, r.Violation, scene)
	}
}
