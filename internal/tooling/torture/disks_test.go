package torture

import (
	"context"
	"io"
	"net/http"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node/disks"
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

// DiskHang depends on the names of the files of package disks.
func TestAWriteWaitsUntilItsDiskIsMended(t *testing.T) {
	for _, kind := range []Kind{DiskHang, DiskGone} {
		paths := []string{filepath.Join(t.TempDir(), "disk")}
		require.NoError(t, disks.Format("test", paths))
		d, err := disks.Open(disks.Config[[]byte]{
			Cluster: "test", Process: 1, Processes: []process.ID{1}, Paths: paths, Retry: time.Millisecond,
			Post: func(f func()) bool { f(); return true }, Report: func(int, string, error) {},
			Encode: func(dst, b []byte) ([]byte, error) { return append(dst, b...), nil },
			Decode: func(b []byte) ([]byte, error) { return b, nil },
		})
		require.NoError(t, err)
		t.Cleanup(func() { d.Close(time.Minute) })
		written := make(chan bool, 1)
		d.Write(0, 1, nil, func() { written <- true })
		<-written
		mend, err := breakDisk(kind, paths[0], 1, 2)
		require.NoError(t, err)
		d.Write(0, 3, nil, func() { written <- true })
		require.Eventually(t, func() bool {
			s := d.Status()[0]
			return s.Err != nil || s.Busy.Seconds() > stuck || len(written) > 0
		}, time.Minute, time.Millisecond)
		require.Empty(t, written, kind)
		require.NoError(t, mend())
		<-written
	}
}
