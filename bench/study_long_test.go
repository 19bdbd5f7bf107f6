//go:build long

package bench

import (
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// TestRunWithCrash kills the leader, over links with delays. The load goes to the new leader, and all
// messages are delivered.
func TestRunWithCrash(t *testing.T) {
	c := goodConfig()
	c.Settings = []Setting{{Processes: 3, Size: 16, Outstanding: 8}}
	c.Duration, c.WarmUp, c.Repeat = 900*time.Millisecond, 10*time.Millisecond, 1
	c.Suspicion, c.Timeline = leastSuspicion, 100*time.Millisecond
	c.Kill = &Kill{Who: AtLeader, After: 0.3}
	c.RoundTrip = func(int, int) time.Duration { return 2 * time.Millisecond }
	r, err := smallRun(t.Context(), t, c)
	require.NoError(t, err)
	got := r.Points[0].Repetitions[0]
	require.NotNil(t, got.Crash)
	require.GreaterOrEqual(t, got.Gap.Seconds, 2e-3, "a round trip to the new leader")
	require.GreaterOrEqual(t, len(got.Timeline), 8)
	require.Positive(t, got.Timeline[0].PerSecond)
	require.GreaterOrEqual(t, got.P50, 2e-3, "a round trip between the leader and a follower")
	require.Contains(t, r.crashTable(0), got.Crash.Process.String())
}

// TestRunOfMessages measures a number of messages, and how long the processes take to open again.
func TestRunOfMessages(t *testing.T) {
	c := goodConfig()
	c.Settings = []Setting{{Processes: 2, Size: 16, Outstanding: 64, InProcess: true}}
	c.Repeat, c.Messages = 1, 5000
	r, err := smallRun(t.Context(), t, c)
	require.NoError(t, err)
	got := r.Points[0].Repetitions[0]
	require.GreaterOrEqual(t, got.Messages, int64(5000))
	require.NotEmpty(t, got.Long.Tenths)
	require.Positive(t, got.Long.DiskBytes)
	require.Positive(t, got.Long.Recovery)
	require.GreaterOrEqual(t, got.Long.Led, got.Long.Recovery)
}

// TestRunCurves finds where a cluster no longer keeps up.
func TestRunCurves(t *testing.T) {
	c := goodConfig()
	c.Settings = []Setting{{
		Processes: 1, Size: 16, Rate: FirstRate, Poisson: true, InProcess: true, Window: 1, Batch: 1,
	}}
	c.Duration, c.Repeat = 20*time.Millisecond, 2
	r, err := RunCurves(t.Context(), withDir(t, c), Curve{})
	require.NoError(t, err)
	require.InDelta(t, FirstRate, r.Points[0].Rate, 0) // How far the curve goes depends on the machine.
	last := 0.
	for _, p := range r.Points {
		require.Greater(t, p.Rate, last, "in order")
		require.Len(t, p.Repetitions, 2)
		last = p.Rate
	}
	r, err = RunCurves(t.Context(), withDir(t, c), Curve{Rates: []float64{700, 500}})
	require.NoError(t, err)
	require.Len(t, r.Points, 2)
	require.InDelta(t, 500, r.Points[0].Rate, 0)
	_, err = RunCurves(t.Context(), withDir(t, goodConfig()), Curve{})
	require.ErrorContains(t, err, "expected settings with the rate 1000")
}

func withDir(t *testing.T, c Config) Config {
	t.Helper()
	c.Dir = t.TempDir()
	return c
}

// TestRunOnMachines runs the processes and the load by a command, as on other machines, and leaves nothing
// there.
func TestRunOnMachines(t *testing.T) {
	c := goodConfig()
	c.Settings = []Setting{{Processes: 2, Size: 16, Outstanding: 4}}
	c.Repeat = 1
	there := t.TempDir()
	machine := func(name string) Machine {
		return Machine{Name: name, Address: "127.0.0.1", Command: []string{"env", "-i"}, Dir: there}
	}
	c.Machines, c.LoadFrom = []Machine{machine("a"), machine("b")}, machine("c")
	r, err := smallRun(t.Context(), t, c)
	require.NoError(t, err)
	require.Positive(t, r.Points[0].Repetitions[0].Messages)
	require.Len(t, r.Conditions.Machines, 3)
	require.NotEmpty(t, r.Conditions.Machines["b"].Kernel)
	require.Contains(t, r.Conditions.places(), "ran on a, b, c")
	left, err := os.ReadDir(there)
	require.NoError(t, err)
	require.Empty(t, left)
}
