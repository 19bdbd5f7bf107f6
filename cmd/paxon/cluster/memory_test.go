//go:build unix

package cluster

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/seasons/catalog"
)

func TestKeptSegmentsAreNotPlacedElsewhere(t *testing.T) {
	dir, parent, other := t.TempDir(), t.TempDir(), t.TempDir()
	alias := filepath.Join(other, "alias")
	require.NoError(t, os.Symlink(parent, alias))
	for _, same := range []string{parent, parent, alias} {
		_, err := PlaceMemory(dir, same)
		require.NoError(t, err)
	}
	for _, wrong := range []string{other, filepath.Join(other, "missing")} {
		_, err := PlaceMemory(dir, wrong)
		require.ErrorContains(t, err, "has its shared memory in "+parent)
	}

	inside := t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(inside, memoryName), 0o700))
	_, err := PlaceMemory(inside, parent)
	require.ErrorAs(t, err, new(*DirError))
}

func TestAClusterContinuesOnTheSegmentsThatItHasUsed(t *testing.T) {
	dir := t.TempDir()
	variant, err := catalog.ByName("grant")
	require.NoError(t, err)
	for range 2 {
		l, err := NewLocal("paxon", dir, variant, 1)
		require.NoError(t, err)
		config, err := node.ReadConfig(l.path(1, ".yaml"))
		require.NoError(t, err)
		config.Log = "error"
		n, err := node.Open(config)
		require.NoError(t, err)
		require.NoError(t, n.Close())
	}
}
