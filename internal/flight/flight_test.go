package flight_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/flight"
)

func TestTheWindowFollowsTheLink(t *testing.T) {
	var w flight.Window
	settled := func(rate time.Duration) (bytes int) {
		for range 20 {
			for bytes = 0; w.Admits(bytes, 1000); {
				bytes += 1000
			}
			w.Landed(bytes, 100*time.Millisecond+time.Duration(bytes)*time.Second/rate)
		}
		return bytes
	}
	require.InEpsilon(t, 40e6, settled(100e6), 0.05)
	w.Landed(1000, 100*time.Millisecond)
	require.True(t, w.Admits(30e6, 1000), "a short request takes no room away")
	require.InEpsilon(t, 400e3, settled(1e6), 0.05)
	require.InEpsilon(t, flight.Least, settled(1e4), 0.05)
	require.True(t, w.Admits(0, 8<<20))
}
