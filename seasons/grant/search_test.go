package grant_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/explore"
	"paxon/internal/killboard/flawed"
	"paxon/seasons"
)

// search visits all states of consensus on one region. Package explore/setting has the searches with three.
func search(t *testing.T, v seasons.Variant, b explore.Bounds) explore.Result {
	t.Helper()
	m := explore.Consensus(v, b)
	m.Disks = 1
	r, err := explore.Run(t.Context(), explore.Config{
		Model: m, Reductions: explore.AllReductions(), Workers: 1, States: 300_000, Twins: true,
	})
	require.NoError(t, err)
	require.Empty(t, r.Cut)
	return r
}

func TestSearchFindsTheTraps(t *testing.T) {
	for _, name := range []string{"grant-one-slot", "grant-looks-first", "grant-loads-first"} {
		c, err := flawed.ByName(name)
		require.NoError(t, err)
		r := search(t, c.Variant, explore.Bounds{Processes: 3, Rounds: []int{1, 1, 1}, Instances: 1})
		require.NotNil(t, r.Violation, name)
		assert.True(t, c.Breaks(r.Violation.Property), "%s: %v", name, r.Violation)
	}
}
