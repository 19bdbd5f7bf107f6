//go:build long

package bench

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// TestRunWithFaults has the client outlast each fault. Run compares the deliveries of all remaining
// processes, also of those that were started again.
func TestRunWithFaults(t *testing.T) {
	c := Config{Duration: 40 * time.Millisecond, Timeline: 10 * time.Millisecond, Repeat: 1}
	for _, fault := range Faults() {
		c.Settings = append(c.Settings, Setting{Processes: 3, Size: 16, Outstanding: 2, Fault: fault})
	}
	r, err := smallRun(t.Context(), t, c)
	require.NoError(t, err)
	for _, p := range r.Points {
		got := p.Repetitions[0]
		o := got.Outage
		require.NotEqual(t, o.Leader, o.Client, p.Fault)
		require.Positive(t, o.Before.Answers, p.Fault)
		require.Positive(t, o.After.Answers, p.Fault)
		require.GreaterOrEqual(t, got.Gap.Seconds, o.After.Gap.Seconds, p.Fault)
		require.False(t, o.final(), p.Fault)
		require.NotEmpty(t, got.Timeline, p.Fault)
	}
}

// TestRunBesideBusyPrograms starts them, and ends them.
func TestRunBesideBusyPrograms(t *testing.T) {
	c := goodConfig()
	c.Settings[0].Fault, c.Busy, c.Repeat = NoFault, 1, 1
	r, err := smallRun(t.Context(), t, c)
	require.NoError(t, err)
	require.Contains(t, r.faultConditions(), "1 busy")
}
