//go:build long

package history

import (
	"bytes"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/sim"
	"paxon/sim/flawed"
)

// TestFlawedTraces runs broken compositions: when the monitors see that processes deliver in different
// orders, so does the checker.
func TestFlawedTraces(t *testing.T) {
	for _, name := range []string{"minority", "read-ignored", "accepted-in-any-round"} {
		c, err := flawed.ByName(name)
		require.NoError(t, err)
		found := 0
		for seed := uint64(0); found < 3; seed++ {
			require.Less(t, seed, uint64(20_000), "%s never breaks total order", name)
			r := sim.Run(c.Config(), seed, nil)
			if r.Violation == nil || r.Violation.Property != sim.TotalOrder {
				continue
			}
			found++
			var out bytes.Buffer
			sim.Run(c.Config(), seed, sim.NewTrace(&out))
			history, err := FromTrace(&out)
			require.NoError(t, err)
			result, err := Check(history, time.Minute)
			require.NoError(t, err)
			require.Equal(t, Violation, result.Verdict, "%s, seed %d: %v", name, seed, r.Violation)
		}
	}
}
