//go:build long

package grant_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/explore"
	"paxon/seasons/internal/seasontest"
)

func TestAllStatesOfOneRegion(t *testing.T) {
	for _, c := range []struct {
		explore.Bounds
		states uint64
	}{
		{explore.Bounds{Processes: 3, Rounds: []int{1, 1, 1}, Instances: 1}, 4491},
		{explore.Bounds{Processes: 2, Rounds: []int{2, 1}, Instances: 1, Crashes: 1, Recoveries: 1}, 117589},
		{explore.Bounds{Processes: 2, Rounds: []int{1, 1}, Instances: 2}, 105674},
	} {
		r := search(t, seasontest.Variant(t, "grant"), c.Bounds)
		require.Nil(t, r.Violation)
		assert.Equal(t, c.states, r.States, "%+v", c.Bounds)
	}
}
