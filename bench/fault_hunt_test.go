//go:build hunt

package bench

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// TestWinterRestarts has the run go on after a cluster that never comes back.
func TestWinterRestarts(t *testing.T) {
	c := Config{Duration: 40 * time.Millisecond, Repeat: 1, Dir: t.TempDir()}
	for _, f := range []Fault{LostMajority, Roll, CrashLoop} {
		c.Settings = append(c.Settings,
			Setting{Variant: "winter", Processes: 3, Size: 16, Outstanding: 1, Fault: f})
	}
	r, err := Run(t.Context(), c)
	require.NoError(t, err)
	for _, p := range r.Points {
		require.Equal(t, p.Fault == LostMajority, p.Repetitions[0].Outage.final(), p.Fault)
	}
}
