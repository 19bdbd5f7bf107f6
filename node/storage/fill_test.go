package storage

import (
	"bytes"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"
)

// spoilingWriter changes the bytes that it has written, as a vfs.File may. Pebble's files in memory do that
// under the race detector.
type spoilingWriter struct{ written bytes.Buffer }

func (w *spoilingWriter) Write(p []byte) (int, error) {
	w.written.Write(p)
	for i := range p {
		p[i] = ^p[i] //nolint:staticcheck // A vfs.File may do that.
	}
	return len(p), nil
}

func TestAFileThatChangesItsInputIsFilledWithZeros(t *testing.T) {
	const size = 2 * fillPiece
	f, err := vfs.NewMem().Create("segment", category)
	require.NoError(t, err)
	var w spoilingWriter
	require.NoError(t, fillZeros(f, &w, size, newProgress()))
	require.Equal(t, size, bytes.Count(w.written.Bytes(), []byte{0}))
	require.NoError(t, f.Close())
}
