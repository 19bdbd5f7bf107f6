package draw_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/draw"
	"paxon/sim"
)

// Allocations stand for the time: each message that a strip looks at gets a title.
func TestTheWorkGrowsWithTheTrace(t *testing.T) {
	work := func(messages int) float64 {
		var events []sim.TraceEvent
		for i := range 2 * messages {
			events = append(events, sim.TraceEvent{
				Nanoseconds: int64(i), Event: []string{"send", "receive"}[i%2], From: 1, To: 2,
				Message: uint64(1 + i/2), Text: "READ(L1,1.p1.1)",
			})
		}
		return testing.AllocsPerRun(1, func() {
			_, err := draw.Pages(given(events), draw.DefaultOptions())
			require.NoError(t, err)
		})
	}
	require.Less(t, work(1000), 11*work(100))
}
