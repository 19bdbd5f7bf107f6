package machinetest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine/machinetest/rig"
	"paxon/machine/state"
	"paxon/seasons/catalog"
	"paxon/sim"
)

// The script has no job of Lead, so only the fence of AsLeader is taken out.
func TestTheScriptOfALateLeaderNeedsTheFence(t *testing.T) {
	v, err := catalog.ByName(catalog.Default)
	require.NoError(t, err)
	config, script := sim.UsualConfig(v, 3), termScript{story: lateLeader}
	config.Links, config.Aim = sim.PlainLinks, sim.AimNone
	require.Nil(t, script.run(config, rig.Change{}).Violation)

	unfenced := rig.Change{Parts: func(_ *rig.Replica, p *rig.Parts) {
		p.InTerm = func(_ uint64, command []byte) state.Entry { return state.Entry{Command: command} }
	}}
	violation := script.run(config, unfenced).Violation
	require.NotNil(t, violation)
	require.Equal(t, rig.Fenced, violation.Property)
}
