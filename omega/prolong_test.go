package omega_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/omega"
)

// Trap 3: the bytes may come from a process whose storage hangs.
func TestArrivingBytesProlongTheTimeoutUpToABound(t *testing.T) {
	e := newEnd(2, 3, 1)
	e.Start()
	arrive := func(times int) {
		for range times {
			e.clock.Advance(20 * ms)
			e.Arriving(1)
		}
	}
	arrive(1)
	require.True(t, e.Suspects(1), "only a heartbeat puts a process on the trust list")
	for range 2 { // Each heartbeat renews the bound.
		e.Receive(1, omega.Heartbeat{})
		arrive(36)
		require.False(t, e.Suspects(1))
	}
	arrive(1)
	require.True(t, e.Suspects(1))

	e.Receive(1, omega.Heartbeat{})
	arrive(3)
	e.clock.Advance(30 * ms)
	require.True(t, e.Suspects(1), "the time-out counts from the last bytes, and has not grown")
}
