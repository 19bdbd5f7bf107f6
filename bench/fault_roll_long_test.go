//go:build long

package bench

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestARollWithABandwidthMeasuresEachReturn(t *testing.T) {
	s := Setting{Processes: 3, Size: 16, Outstanding: 1, Bandwidth: 20e6, Fault: Roll}
	c := Config{Settings: []Setting{s}, Duration: 60 * time.Millisecond, Repeat: 1, Dir: t.TempDir()}
	r, err := Run(t.Context(), c)
	require.NoError(t, err)
	returns := r.Points[0].Repetitions[0].Outage.Returns
	require.Len(t, returns, s.Processes)
	for _, back := range returns {
		require.False(t, back.Behind)
		require.Positive(t, back.CatchUp)
	}
}
