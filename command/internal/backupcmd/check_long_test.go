//go:build long

package backupcmd

import (
	"bytes"
	"context"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node"
	"paxon/process"
)

// zeros is a machine whose snapshot has several blocks.
type zeros struct{}

func (zeros) Apply(machine.Command) []byte { return nil }
func (zeros) Restore(io.Reader) error      { return nil }

func (zeros) Snapshot() (machine.Image, error) {
	return func(w io.Writer) error {
		_, err := w.Write(make([]byte, 3<<20))
		return err
	}, nil
}

func TestACheckNamesTheDamagedSnapshot(t *testing.T) {
	dir := t.TempDir()
	r, err := machine.Open(machine.Config{Node: node.Config{
		Cluster: "demo", Process: 1, Dir: dir, Peers: map[process.ID]string{1: "127.0.0.1:0"}, Log: "error",
		AutoInit: true,
	}}, zeros{})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, r.Close()) })
	_, err = r.Do(t.Context(), []byte("a"))
	require.NoError(t, err)
	require.NoError(t, r.CatchUp(t.Context()))
	_, err = r.Truncate(t.Context())
	require.NoError(t, err)
	require.ErrorContains(t, Check(t.Context(), dir, io.Discard), "in use by a running process")
	require.NoError(t, r.Close())
	var out bytes.Buffer
	require.NoError(t, Check(t.Context(), dir, &out))
	require.Contains(t, out.String(), "of p1 are whole")
	require.Contains(t, out.String(), "may have voted: do not empty")
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	require.ErrorIs(t, Check(ended, dir, io.Discard), context.Canceled)

	images, err := filepath.Glob(filepath.Join(dir, "machine", "*.image"))
	require.NoError(t, err)
	content, err := os.ReadFile(images[0])
	require.NoError(t, err)
	content[len(content)/2]++
	require.NoError(t, os.WriteFile(images[0], content, 0o600))
	require.ErrorContains(t, Check(t.Context(), dir, io.Discard), images[0]+": the file is damaged")
	for _, image := range images {
		require.NoError(t, os.Remove(image))
	}
	require.ErrorContains(t, Check(t.Context(), dir, io.Discard), "has no snapshot for the history")
}
