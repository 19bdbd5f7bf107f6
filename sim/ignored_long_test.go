//go:build long

package sim_test

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/seasons"
	"paxon/sim"
)

// A trace says why a message has no effect, and each reason occurs.
func TestIgnored(t *testing.T) {
	reasons := map[string]int{}
	for seed := range uint64(40) {
		var trace bytes.Buffer
		sim.Run(sim.DefaultConfig(seasons.Paxos(), 3), seed, sim.NewTrace(&trace))
		for e, err := range sim.ReadTrace(&trace, "trace") {
			require.NoError(t, err)
			if e.Event == "receive" {
				reasons[e.Reason]++
			}
		}
	}
	for _, reason := range []string{"stale", "duplicate", "cancelled", "rejected"} {
		require.Positive(t, reasons[reason], reason)
		require.Less(t, reasons[reason], reasons[""], reason)
	}
}
