package tables

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/bench"
)

func TestTheSeasonsResume(t *testing.T) {
	c, calls := Config{Repeat: 1, Size: 16, Resume: filepath.Join(t.TempDir(), "run")}, 0
	measure := func(context.Context, bench.Config, string) (bench.Repetition, error) {
		if calls++; calls == 2 {
			return bench.Repetition{}, os.ErrClosed
		}
		return bench.Repetition{PerSecond: float64(calls), Outage: &bench.Outage{}}, nil
	}
	table := func(occupied float64) Table {
		r := runner{Config: c, host: bench.Host{Commit: "abc", Occupied: occupied}}
		out, err := r.resumedSeasons(t.Context(), measure)
		require.NoError(t, err)
		return out.Tables[0]
	}
	table(0)
	before := calls
	whole := table(1)
	require.Equal(t, whole, table(0))
	later := runner{Config: c, host: bench.Host{Commit: "def", Build: "another"}}
	redrawn, err := later.resumedSeasons(t.Context(), measure)
	require.NoError(t, err)
	require.Equal(t, whole, redrawn.Tables[0])
	require.Equal(t, "abc", redrawn.Host.Commit)
	require.Equal(t, before+1, calls, "only the failed measurement is repeated")
	require.Contains(t, whole.Conditions[1], "commit abc; warning: the machine was busy")
}
