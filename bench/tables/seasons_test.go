package tables

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/bench"
	"paxon/internal/tooling/plot"
)

func TestSeasons(t *testing.T) {
	r := runner{
		Variants: []string{"spring+fall", "crash-stop"}, Size: 16, Repeat: 1,
		Times: Times{Duration: time.Second},
	}
	measure := func(_ context.Context, c bench.Config, _ string) (bench.Repetition, error) {
		s := c.Settings[0]
		if s.Variant == "paxos" && s.Fault == bench.CrashLoop {
			return bench.Repetition{}, errors.New("broken")
		}
		gap := bench.Gap{Seconds: 0.005, Open: s.Fault == bench.LostMajority}
		return bench.Repetition{
			PerSecond: float64(s.Outstanding), P50: 0.002, Packets: 3, Forces: 4,
			Outage: &bench.Outage{After: bench.Window{Gap: gap}},
		}, c.Check()
	}
	got, err := r.seasons(t.Context(), measure)
	require.NoError(t, err)
	require.EqualError(t, r.failed, "paxos, loop: broken")
	rows := got.Tables[0].Rows
	require.Len(t, rows, 7, "the default is there once")
	for i, want := range []string{"8,190", "2", "3", "4", "5", "failed", bench.NeverBack} {
		require.Equal(t, want, rows[0].Cells[i].Short())
	}
	var lines strings.Builder
	require.NoError(t, got.JSON(&lines))
	require.Contains(t, lines.String(), `"note":"never comes back"`)
	dir := t.TempDir()
	require.NoError(t, got.Draw(dir, plot.Style{}))
	values, err := os.ReadFile(filepath.Join(dir, "seasons.csv"))
	require.NoError(t, err)
	require.Contains(t, string(values), `crash-stop,"crash loop, ms",cannot restart`)
}
