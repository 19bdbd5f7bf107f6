package tables

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/bench/internal/local"
)

func TestMemoryTable(t *testing.T) {
	r := &runner{Size: 64, Repeat: 2, Dir: t.TempDir()}
	out, err := r.memory(t.Context(), func(context.Context, local.Config) (local.Result, error) {
		return local.Result{
			One:  local.Load{P50: 1500 * time.Nanosecond, P99: 3 * time.Microsecond, PerSecond: 7e5},
			Many: local.Load{PerSecond: 9e6}, Takeover: time.Millisecond,
		}, nil
	})
	require.NoError(t, err)
	twice := func(v float64) Cell { return Cell{Values: []float64{v, v}} }
	rows := out.Tables[0].Rows
	require.Len(t, rows, len(local.Contenders()))
	require.Equal(t, []Cell{twice(1.5), twice(3), twice(700), twice(9000), twice(1000)}, rows[0].Cells)
	require.Empty(t, rows[1].Cells[3].Values, "consensus alone has no batches")
}
