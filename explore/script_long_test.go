//go:build long

package explore_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/explore"
	"paxon/machine/machinetest/rig"
)

func TestMachineHidesNoState(t *testing.T) {
	c := fetching(func(*rig.Parts) {})
	c.Twins, c.Model.Epilogue, c.Model.Calls = true, nil, [][]explore.Call{nil, nil, c.Model.Calls[2][:2]}
	r, err := explore.Run(t.Context(), c)
	require.NoError(t, err)
	require.Empty(t, r.Never)
}
