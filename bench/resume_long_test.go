//go:build long

package bench

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestARunResumesAfterALostHost(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	down := filepath.Join(dir, "down")
	c := Config{
		Settings: []Setting{{Processes: 1, Variant: "generalized", Size: 16, Outstanding: 1}},
		Duration: time.Millisecond, Repeat: 2, KeepGoing: true, Resume: filepath.Join(dir, "run"),
		Machines: []Machine{
			{Name: "alpha", Dir: dir, Command: []string{"sh", "-c", `test ! -e "$0" && exec "$@"`, down}},
			{Name: "idle", Command: []string{"false"}},
		},
	}
	c.Progress = func(done, _ int, _ Setting) {
		if done == 1 {
			require.Contains(t, read(c.Resume), "point1-round1")
			require.NoError(t, os.WriteFile(down, nil, 0o600))
		}
	}
	first, err := smallRun(t.Context(), t, c)
	require.ErrorContains(t, err, "on alpha: p1 died")

	c.Progress = nil
	require.NoError(t, os.Remove(down))
	second, err := smallRun(t.Context(), t, c)
	require.NoError(t, err)
	require.Len(t, second.Points[0].Repetitions, 2)
	require.Equal(t, first.Points[0].Repetitions[0], second.Points[0].Repetitions[0])
	require.Contains(t, tableOf(t, second), "ran on alpha;")
	require.Contains(t, tableOf(t, second), "generalized: all messages may conflict")

	require.NoError(t, os.WriteFile(down, nil, 0o600))
	redrawn, err := smallRun(t.Context(), t, c)
	require.NoError(t, err)
	require.Equal(t, second, redrawn)

	moved := strings.NewReplacer(`{"build":"`, `{"build":"0`, "point1-round1", "lost").Replace(read(c.Resume))
	require.NoError(t, os.WriteFile(c.Resume, []byte(moved), 0o600))
	rest, err := smallRun(t.Context(), t, c)
	require.ErrorContains(t, err, "is unfinished")
	require.Equal(t, second.Points[0].Repetitions[1:], rest.Points[0].Repetitions)

	c.Settings[0].Size++
	_, err = smallRun(t.Context(), t, c)
	require.ErrorContains(t, err, "was measured with points")
}
