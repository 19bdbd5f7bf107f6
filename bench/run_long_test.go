//go:build long

package bench

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestRun measures every way to broadcast, each kind of load, and variants that need something.
func TestRun(t *testing.T) {
	c := Config{
		Duration: 20 * time.Millisecond, WarmUp: 10 * time.Millisecond, Repeat: 1, Profiles: t.TempDir(),
	}
	closed := Setting{Processes: 2, Size: 64, Outstanding: 4, InProcess: true}
	other, all, rate, disks, none := closed, closed, closed, closed, closed
	closed.InProcess, closed.Fsync = false, true
	other.At, other.Window, other.Batch = AtOther, 1, 1
	all.At, all.Callers = AtAll, true
	rate.At, rate.Outstanding, rate.Rate = AtOthers, 0, 1000
	slower := rate
	slower.Rate = 500
	disks.Variant, disks.Fsync = "summer", true
	none.Variant, none.Outstanding = "crash-stop", 1
	c.Settings = []Setting{closed, other, all, rate, slower, disks, none}
	var progress []int
	c.Progress = func(done, of int, _ Setting) {
		require.Equal(t, 7, of)
		progress = append(progress, done)
	}
	r, err := smallRun(t.Context(), t, c)
	require.NoError(t, err)
	require.Equal(t, []int{0, 1, 2, 3, 4, 5, 6, 7}, progress)
	require.Len(t, r.Points, 7)
	for i, p := range r.Points {
		want := c.Settings[i].withDefaults(nil)
		want.Storage = DefaultStorage
		require.Equal(t, want, p.Setting)
		require.Len(t, p.Repetitions, 1)
		got := p.Repetitions[0]
		require.Positive(t, got.Messages)
		require.GreaterOrEqual(t, got.Delivered, uint64(got.Messages))
		require.Len(t, got.Digest, 16)
		require.Positive(t, got.CPU)
		require.Positive(t, got.PeakLargest)
		require.Positive(t, p.BandwidthShare)
		if p.Variant != disks.Variant { // Summer decides without a message, and tells the others later.
			require.Positive(t, got.WireBytes, p.Setting)
		}
		require.Equal(t, p.Fsync, got.Forces > 0, p.Setting)
	}
	require.Greater(t, r.Points[0].Repetitions[0].PeakMemory, r.Points[0].Repetitions[0].PeakLargest)
	profiles, err := filepath.Glob(filepath.Join(c.Profiles, "*.pprof"))
	require.NoError(t, err)
	require.Len(t, profiles, 2+6, "one for each process of the operating system")
}

// TestRunSeesDeath has a program take the part of a child that is none.
func TestRunSeesDeath(t *testing.T) {
	c := goodConfig()
	for want, script := range map[string]string{
		"exit status 3: oops":       "echo oops >&2; exit 3",
		"exit status 0: it said":    "read line",
		"expected one line of JSON": "echo hello; cat >/dev/null",
	} {
		c.Program = []string{"sh", "-c", script}
		_, err := smallRun(t.Context(), t, c)
		require.ErrorContains(t, err, want)
		require.ErrorContains(t, err, "processes=3 variant=fall+spring", "it says what was measured")
	}
	c.Program = []string{filepath.Join(t.TempDir(), "missing")}
	_, err := smallRun(t.Context(), t, c)
	require.ErrorIs(t, err, os.ErrNotExist)
}

func TestRunKeepsGoing(t *testing.T) {
	s := Setting{Processes: 1, Size: 16, Outstanding: 1}
	c := Config{Settings: []Setting{s}, Duration: time.Millisecond, Repeat: 2, KeepGoing: true}
	c.Program = []string{ // Only its first start fails.
		"sh", "-c", `mkdir "$0" 2>/dev/null && exit 3; exec "$1"`,
		filepath.Join(t.TempDir(), "once"), os.Args[0],
	}
	r, err := smallRun(t.Context(), t, c)
	require.ErrorContains(t, err, "exit status 3")
	require.Len(t, r.Points[0].Repetitions, 1)
	require.Equal(t, 2, r.Points[0].Repetitions[0].Round)
	require.Contains(t, tableOf(t, r), "Round 1 failed: ")
}

// An interruption keeps the repetitions that were finished, and leaves out the points without one.
func TestRunKeepsWhatWasMeasured(t *testing.T) {
	s := Setting{Processes: 1, Size: 16, Outstanding: 1}
	c := Config{Settings: []Setting{s, s}, Duration: time.Millisecond, Repeat: 3, Prepare: true}
	c.Settings[0].Storage = DefaultStorage
	ctx, cancel := context.WithCancel(t.Context())
	c.Progress = func(done, _ int, next Setting) {
		if done == 1 {
			assert.Equal(t, TunedStorage, next.Storage)
			cancel()
		}
	}
	r, err := smallRun(ctx, t, c)
	require.ErrorIs(t, err, context.Canceled)
	require.Len(t, r.Points, 1)
	require.Equal(t, DefaultStorage, r.Points[0].Storage)
	require.Contains(t, tableOf(t, r), "5 of its repetitions have no result")
}
