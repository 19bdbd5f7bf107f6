package cluster

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/seasons/catalog"
)

func TestTheLiarsOfAllRunsCount(t *testing.T) {
	variant, err := catalog.ByName("byzantine")
	require.NoError(t, err)
	dir := t.TempDir()
	released := `{"variant":"byzantine","processes":7}`
	require.NoError(t, os.WriteFile(filepath.Join(dir, "cluster.json"), []byte(released), 0o600))
	run := func(liars ...process.ID) error {
		l, err := NewLocal("paxon", dir, variant, 7)
		require.NoError(t, err)
		return l.RememberLiars(liars)
	}
	require.NoError(t, run())
	require.NoError(t, run(3))
	require.NoError(t, run(3))
	require.NoError(t, run(5), "seven processes tolerate two")
	err = run(2)
	require.ErrorAs(t, err, new(*DirError))
	require.ErrorContains(t, err, "has had the liars [p3 p5]")
	require.NoError(t, run())
	require.NoError(t, run(5, 3), "the refusal has changed nothing")

	kept, err := os.ReadFile(filepath.Join(dir, "cluster.json"))
	require.NoError(t, err)
	require.JSONEq(t, `{"variant":"byzantine","processes":7,"liars":[3,5]}`, string(kept))
}
