//go:build long

package chapters

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestRandomMoves(t *testing.T) {
	each(t, func(t *testing.T, c *Chapter) {
		t.Helper()
		solved := 0
		for seed := range uint64(60) {
			if wander(t, c, seed) {
				solved++
			}
		}
		require.Positive(t, solved, "other moves than the solution's meet the goals")
	})
}
