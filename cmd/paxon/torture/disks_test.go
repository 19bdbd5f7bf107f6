package torture

import (
	"context"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node/durable"
	"paxon/process"
)

// showing starts a round whose processes all show one status. The time of its faults is over.
func showing(t *testing.T, status string) (r *round, faulty context.Context) {
	t.Helper()
	f := newFake(t)
	f.front = func(http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			_, _ = io.WriteString(w, status)
		})
	}
	r = newRound(f.config())
	r.Patience, r.Settle = time.Minute, time.Nanosecond
	t.Cleanup(r.close)
	require.NoError(t, r.startAll(t.Context(), func(error) {}))
	faulty, end := context.WithCancel(t.Context())
	end()
	return r, faulty
}

func TestTT12Yields(t *testing.T) {
	const failing = `"disks":[{"failure":"gone"},{"failure":"gone"},{"failure":"gone"}]}`
	for status, want := range map[string]struct{ counted, caught bool }{
		`{"process":1,"leader":1,` + failing:          {true, true},
		`{"process":1,"leader":0,` + failing:          {true, false},
		`{"process":1,"leader":1,"disks":[{},{},{}]}`: {false, false},
	} {
		r, faulty := showing(t, status)
		paths, caught := []string{t.TempDir(), t.TempDir(), t.TempDir()}, false
		r.Disks = func(process.ID) []string { return paths }
		for seed := range uint64(8) {
			err := r.inflict(t.Context(), faulty, fault{kind: DiskGone, target: 1, random: seed})
			if err != nil {
				require.ErrorContains(t, err, "p1 led, although 2 of its 3 disks had disk-gone")
				caught = true
			}
		}
		require.Equal(t, want.caught, caught, status)
		require.Equal(t, want.counted, r.faults[DiskGone] > 0, status)
		for _, path := range paths {
			require.DirExists(t, path)
		}
	}
}

func TestAHungWriteEndsWithTheFault(t *testing.T) {
	root, err := os.OpenRoot(t.TempDir())
	require.NoError(t, err)
	defer root.Close()
	mend, err := hang(root.Name(), 7)
	require.NoError(t, err)
	file, err := root.Create("8" + durable.TempSuffix)
	require.NoError(t, err)
	info, err := file.Stat()
	require.NoError(t, err)
	require.Equal(t, os.ModeNamedPipe, info.Mode().Type())
	go func() {
		_, _ = file.Write(make([]byte, 1<<20))
		_ = file.Close()
	}()
	require.NoError(t, mend()) // It waits for the Close.
	left, err := filepath.Glob(filepath.Join(root.Name(), "*"))
	require.NoError(t, err)
	require.Empty(t, left)
}
