//go:build unix

package rows_test

import (
	"encoding/binary"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/rows"
	"paxon/node/memory"
	"paxon/process"
)

var all = []process.ID{2, 5}

func open(t *testing.T, dir string, p process.ID) (*memory.Set, *rows.Rows, error) {
	t.Helper()
	set, err := memory.Open(memory.Config{Dir: dir, Content: rows.Content, Processes: all, Process: p})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, set.Close()) })
	r, err := rows.New(set, p)
	return set, r, err
}

func formatted(t *testing.T, more uint64) string {
	t.Helper()
	l, err := rows.Layout("", all, rows.MinRing)
	require.NoError(t, err)
	l.Size += more
	dir := t.TempDir()
	require.NoError(t, memory.Format(dir, l))
	return dir
}

// Processes of two builds may share a table, so other offsets need another Content.
func TestLayout(t *testing.T) {
	set, r, err := open(t, formatted(t, 0), 5)
	require.NoError(t, err)
	r.Store(2, 77)
	r.Arm()
	r.Beat(5).Store(8)
	r.Write(3, []byte("abc"))
	want := make([]byte, 2*4352)
	row := want[4352:]
	binary.NativeEndian.PutUint64(row[16:], 77)
	binary.NativeEndian.PutUint64(row[128:], 1<<32|1)
	binary.NativeEndian.PutUint64(row[136:], 8)
	copy(row[259:], "abc")
	require.Equal(t, "table 1", rows.Content)
	require.Equal(t, want, set.Segment(0).Bytes(0, set.Layout().Size))

	_, _, err = open(t, formatted(t, 8), 5)
	require.ErrorContains(t, err, "no table of 2 processes")
}

func TestAStoreEndsASleep(t *testing.T) {
	dir := formatted(t, 0)
	_, sleeper, err := open(t, dir, 2)
	require.NoError(t, err)
	_, storer, err := open(t, dir, 5)
	require.NoError(t, err)
	stored := make(chan struct{})
	for v := range uint64(100) {
		go func() {
			storer.Store(0, v+1)
			stored <- struct{}{}
		}()
		for sleeper.Arm(); sleeper.Load(5, 0) == v; sleeper.Arm() {
			sleeper.Sleep(time.Hour)
		}
		<-stored
	}
}
