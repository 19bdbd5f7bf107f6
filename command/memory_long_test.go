//go:build unix && long

package command

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestClusterKeepsItsMemory(t *testing.T) {
	dir, shared := t.TempDir(), t.TempDir()
	clusterRun(t, "a\n", "--variant", "grant", "--memory", shared)
	left, err := os.ReadDir(shared)
	require.NoError(t, err)
	require.Empty(t, left)

	clusterRun(t, "a\n", "--variant", "summer", "--memory", shared, "--dir", dir)
	_, sequences := clusterRun(t, "b\n", "--variant", "summer", "--dir", dir)
	require.Equal(t, []string{"b"}, sequences[2])
	require.NoError(t, os.RemoveAll(shared))
	r := paxon(t, "c\n", "cluster", "--variant", "summer", "--dir", dir)
	require.NotZero(t, r.status)
	require.Contains(t, r.stderr, "has no segments")
}
