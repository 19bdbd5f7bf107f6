//go:build long

package bench

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestRunWithProcessesThatDoNotLearn(t *testing.T) {
	r, err := smallRun(t.Context(), t, Config{Duration: 20 * time.Millisecond, Repeat: 1, Settings: []Setting{
		{Variant: "roles=c.pa.l", Processes: 3, Size: 64, Outstanding: 4, At: AtAll, InProcess: true},
	}})
	require.NoError(t, err)
	require.Positive(t, r.Points[0].Repetitions[0].Delivered)
}
