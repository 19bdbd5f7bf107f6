package costs_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/seasons/catalog"
	"paxon/sim/costs"
)

// The chain carries each WRITE inside a message of its own.
func TestLoadsCountMessagesOfAnyType(t *testing.T) {
	for name, ofLeader := range map[string]float64{"fall": 4, "chain+fall": 1} {
		v, err := catalog.ByName(name)
		require.NoError(t, err)
		loads, err := costs.Loads(v, 5)
		require.NoError(t, err)
		require.InDelta(t, ofLeader, loads[0].Copies, 0, name)
		var copies, sent, received float64
		for _, l := range loads {
			copies, sent, received = copies+l.Copies, sent+l.Sent, received+l.Received
		}
		for _, l := range loads[1:] {
			require.InDelta(t, 1, l.CopiesReceived, 0, name)
		}
		total, err := costs.Count(costs.Config{Variant: v, Processes: 5, Window: 1, Leader: true})
		require.NoError(t, err)
		require.InDelta(t, 4, copies, 0, name)
		require.InDelta(t, total.Messages, sent, 1e-9, name)
		require.InDelta(t, total.Messages, received, 1e-9, name)
	}
}
