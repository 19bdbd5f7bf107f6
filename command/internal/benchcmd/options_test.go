package benchcmd

import (
	"io"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/bench"
)

// TestQuick wants all repetitions to fit, and as many of them as can be.
func TestQuick(t *testing.T) {
	for _, c := range []struct {
		points, repeat int
		want           int
	}{{1, 5, 5}, {8, 5, 5}, {20, 5, 4}, {50, 5, 2}} {
		var o Options
		o.Bench.Repeat, o.Bench.Duration, o.Bench.WarmUp = c.repeat, 3*time.Second, time.Second
		o.Bench.Settings = make([]bench.Setting, c.points)
		require.NoError(t, o.shorten())
		assert.Equal(t, c.want, o.Bench.Repeat, c.points)
		each := o.Bench.Duration + o.Bench.WarmUp
		assert.GreaterOrEqual(t, each, quickLeast)
		round := time.Duration(c.points)*each + bench.Overhead(o.Bench.Settings)
		assert.LessOrEqual(t, time.Duration(o.Bench.Repeat)*round, quickTime)
		assert.LessOrEqual(t, o.Bench.Duration, 4*time.Second)
	}
}

func TestOnlyTheDefaultWarmUpIsExtended(t *testing.T) {
	for given, want := range map[string]bool{"repeat": true, "warm-up": false, "quick": false} {
		o := Options{Given: []string{given}, Quick: given == "quick", Fsync: "off"}
		o.Bench = bench.Config{Repeat: 1, Duration: time.Second, WarmUp: time.Second}
		o.Dimensions = bench.Dimensions{Processes: []int{3}, Sizes: []int{16}, Outstandings: []int{1}}
		require.NoError(t, o.Plan(t.Context(), io.Discard))
		assert.Equal(t, want, o.Bench.ExtendWarmUp, given)

		o.Table, o.Clients, o.Keys = "byzantine", []int{1}, 1
		table, err := o.planTables(io.Discard)
		require.NoError(t, err)
		assert.Equal(t, want, table.ExtendWarmUp, "a table with %s", given)

		if !o.Quick { // A figure does not take it.
			o.Figure, o.Scale, o.Seeds, o.Bench.ExtendWarmUp = "23a", "machine", 1, false
			figure, err := o.planFigures(io.Discard)
			require.NoError(t, err)
			assert.Equal(t, want, figure.Bench.ExtendWarmUp, "a figure with %s", given)
		}
	}
}
