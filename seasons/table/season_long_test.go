//go:build long

package table_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/seasons"
	"paxon/seasons/spring"
	"paxon/seasons/table"
	"paxon/sim"
	"paxon/tob"
)

func TestWholeRuns(t *testing.T) {
	for _, chosen := range [][]seasons.Season{{table.Season()}, {table.Season(), spring.Season()}} {
		v, err := seasons.Compose(chosen...)
		require.NoError(t, err)
		skips, broadcast := 0, v.Broadcast
		v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
			h.Rows = skipping{h.Rows, &skips}
			return broadcast(h, parts)
		}
		for seed := range uint64(120) {
			c := sim.DefaultConfig(v, []int{3, 3, 3, 1, 2, 5}[seed%6])
			c.Broadcasts, c.Steps = 300, 500_000
			require.Nil(t, sim.Run(c, seed, nil).Violation, "%s, seed %d", v.Name, seed)
		}
		require.Greater(t, skips, 10, "processes must fall behind by more than a ring")
	}
}
