package node

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/wait"
	"paxon/process"
)

// A suspension looks like a step ahead. Now must count it, or a leader would keep its lease.
func TestOnlyNowFollowsAStepOfTheWallClock(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var steps time.Duration
		s := newStopwatch(func(func()) {}, func() time.Duration { return steps })
		wrapped, ok := process.KeepTime(s.clock, s).(interface{ Steady() time.Duration })
		require.True(t, ok)
		for i, step := range []time.Duration{time.Hour, -2 * time.Hour, 0} {
			steps += step
			s.Now()
			require.NoError(t, wait.For(t.Context(), time.Second))
			passed := time.Duration(i+1) * time.Second
			require.Equal(t, time.Hour+passed, s.Now())
			require.Equal(t, passed, wrapped.Steady())
		}
	})
}
