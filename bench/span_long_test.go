//go:build long

package bench

import (
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// TestCostsCoverTheWholeBroadcast ends the duration long before the client has its answer. A majority has
// fsynced that message, and the costs must have those fsyncs.
func TestCostsCoverTheWholeBroadcast(t *testing.T) {
	c := withDir(t, goodConfig())
	c.Settings = []Setting{{Processes: 3, Variant: "multi", Fsync: true, Size: 16, Outstanding: 1}}
	c.Duration, c.WarmUp, c.Client = time.Nanosecond, 0, true
	c.RoundTrip = func(int, int) time.Duration { return 40 * time.Millisecond }
	r, err := Measure(t.Context(), c, "")
	require.NoError(t, err)
	require.GreaterOrEqual(t, math.Round(r.Forces*float64(r.Messages)), 2.)
}

// TestBurstsAreCountedWhole has an answer in each round trip, and a duration that is no multiple of that.
// No closed loop gets more than one answer in a round trip for each message in flight.
func TestBurstsAreCountedWhole(t *testing.T) {
	const trip = 400 * time.Millisecond
	c := withDir(t, goodConfig())
	c.Settings = []Setting{{Processes: 3, Variant: "multi", Size: 16, Outstanding: 1}}
	c.Duration, c.WarmUp = 3*trip/2, 7*trip/4
	c.RoundTrip = func(int, int) time.Duration { return trip }
	r, err := Measure(t.Context(), c, "")
	require.NoError(t, err)
	require.LessOrEqual(t, r.PerSecond, 1/trip.Seconds())
}
