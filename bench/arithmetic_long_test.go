//go:build long

package bench

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// The client is in a fourth place, and only its links have a delay. No busy machine makes a latency shorter.
func TestADistantClientPaysItsRoundTrip(t *testing.T) {
	const place, trip = 3, 40 * time.Millisecond
	c := Config{Duration: 100 * time.Millisecond, Repeat: 1, Dir: t.TempDir(), Client: true, LoadPlace: place}
	c.Settings = []Setting{{Processes: 3, Size: 16, Outstanding: 1, InProcess: true}}
	c.RoundTrip = func(a, _ int) time.Duration {
		if a == place {
			return trip
		}
		return 0
	}
	r, err := Measure(t.Context(), c, "")
	require.NoError(t, err)
	require.GreaterOrEqual(t, float64(r.Latencies[0][0]), 0.99*float64(trip))
}

// Each process that began the measurement has its costs in it, also one that a fault has ended.
func TestCostsIncludeALostLeader(t *testing.T) {
	for _, fault := range []Fault{"", KillNow, Terminate, Freeze, Drop, Roll, LostMajority} {
		t.Run("kill "+string(fault), func(t *testing.T) {
			c := Config{Duration: 200 * time.Millisecond, Repeat: 1, Dir: t.TempDir()}
			c.Settings = []Setting{{Processes: 3, Size: 16, Outstanding: 1, Fault: fault}}
			if fault == "" {
				c.Kill = &Kill{Who: AtLeader, After: 1}
			}
			require.NoError(t, prepared(t.Context(), c, false, func(r *run) error {
				return r.onCluster(t.Context(), r.settings[0], "costs", func(on *cluster, _ string) error {
					m, err := on.measure(t.Context(), 0, c.Duration, 0)
					require.NoError(t, err)
					for child := range m.before {
						_, alive := m.after[child]
						require.NotEqual(t, alive, m.lost[child].PeakMemory > 0, "each process counts once")
					}
					require.NotEmpty(t, m.lost)
					return nil
				})
			}))
		})
	}
}

// An open loop of 100 messages a second has an instance for each at most, so it needs some time for a window.
func TestTheWarmUpOutlastsTheFirstWindow(t *testing.T) {
	measure := func(variant string, window uint64, extend bool) Repetition {
		c := Config{Duration: time.Millisecond, Repeat: 1, Dir: t.TempDir(), ExtendWarmUp: extend}
		c.Settings = []Setting{{
			Processes: 3, Variant: variant, Size: 16, Rate: 100, Window: window, InProcess: true,
		}}
		r, err := Measure(t.Context(), c, "")
		require.NoError(t, err)
		return r
	}
	extended := measure("fall+spring", 32, true)
	require.False(t, extended.InFirstWindow)
	require.Greater(t, extended.Delivered, uint64(32))

	given := measure("fall+spring", maxWindow, false)
	require.True(t, given.InFirstWindow)
	require.Zero(t, given.ExtraWarmUp)

	other := measure("multi", maxWindow, true)
	require.False(t, other.InFirstWindow)
	require.Zero(t, other.ExtraWarmUp)
}
