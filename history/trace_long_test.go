//go:build long

package history

import (
	"bytes"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/killboard/flawed"
	"paxon/seasons/catalog"
	"paxon/sim"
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

// TestFromTrace checks simulated runs of every composition from outside.
func TestFromTrace(t *testing.T) {
	var sum Counts
	for _, variant := range catalog.Names() {
		for seed := range uint64(4) {
			history, err := FromTrace(bytes.NewReader(trace(t, variant, seed)))
			require.NoError(t, err)
			r, err := Check(history, time.Minute)
			require.NoError(t, err)
			require.Equal(t, OK, r.Verdict, "%s, seed %d: %s", variant, seed, r.Reason)
			sum.Add(r.Counts)
		}
	}
	require.Greater(t, sum.Messages, 500)
	require.Greater(t, sum.Calls, sum.Messages, "some are handed over")
	require.Greater(t, sum.Reads, 1000)
	require.Positive(t, sum.Unknown)
	require.Positive(t, sum.UnknownSeen)
}
