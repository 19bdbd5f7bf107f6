package lag

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestTheThrottleGoesRoundItsStates(t *testing.T) {
	const ms = time.Millisecond
	throttle := NewThrottle(1 << 20)
	throttle.Switch(longRests, 0)
	for _, step := range []struct {
		now   time.Duration
		busy  bool
		state throttleState
		rest  time.Duration
	}{
		{0, false, idle, 0},
		{10 * ms, true, working, 0},
		{59 * ms, true, working, 0},
		{60 * ms, true, draining, 0},
		{80 * ms, false, resting, 140 * ms},
		{219 * ms, false, resting, 0}, // Its timer runs already.
		{220 * ms, false, idle, 0},
	} {
		throttle.Count(step.busy, step.now)
		require.Equal(t, step.state, throttle.state, step.now)
		require.Equal(t, step.rest, throttle.BeginRest(), step.now)
		require.Equal(t, step.state == idle || step.state == working, throttle.Admits(0), step.now)
	}
	throttle.Switch(Unhelped, time.Second)
	require.False(t, throttle.On())
}
