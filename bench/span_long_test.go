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
