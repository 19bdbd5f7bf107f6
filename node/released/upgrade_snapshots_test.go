//go:build upgrade

package released_test

import (
	"bytes"
	"context"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/builds"
	"paxon/internal/tooling/child"
)

// The replicas compare digests all the time, and each build fetches the snapshots of the other.
func TestSnapshotsChangeTheirFormatAfterTheLastProcess(t *testing.T) {
	const pkg = "./node/released/testdata/words"
	paxon, today, earlier := builds.Today(t, "./cmd/paxon"), builds.Today(t, pkg), builds.OnRelease(t, pkg)
	s := newWordSite(t, paxon, earlier)
	s.start(1, 2, 3)
	s.serves(1, 2, 3)
	s.outrun(1, today)
	s.roll(today, 2)
	s.outrun(3, earlier)
	s.outrun(2, earlier)
	s.roll(today, 2)
	s.run(paxon, "backup", "--to", s.url(1), "last.backup")
	backedUp := maps.Clone(s.acknowledged)
	require.False(t, s.storesTypes(1))

	s.roll(today, 3)
	s.serves(1, 2)
	s.outrun(3, today)
	for p := 1; p <= 3; p++ {
		require.True(t, s.storesTypes(p), "p%d", p)
		require.NoError(t, s.children[p].End())
	}
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	back := child.Command(ctx, s.dir, earlier, "run", s.configure(1))
	_, err := back.StdinPipe() // The program ends with its input.
	require.NoError(t, err)
	refusal, err := back.CombinedOutput()
	require.Error(t, err)
	require.Contains(t, string(refusal), "snapshot has format 2: expected 1")

	// The backup from before the last upgrade is the way back.
	for p := 1; p <= 3; p++ {
		require.NoError(t, os.RemoveAll(s.data(p)))
	}
	s.program, s.acknowledged = earlier, backedUp
	s.restore("back")
}

// outrun starts a process with a program, after the others have dropped history that it lacks.
func (s *wordSite) outrun(p int, program string) {
	require.NoError(s.t, s.children[p].End())
	others := slices.DeleteFunc([]int{1, 2, 3}, func(q int) bool { return q == p })
	s.serves(others...)
	for _, q := range others {
		_, err := s.call(q, http.MethodPost, "/truncate", "")
		require.NoError(s.t, err)
	}
	s.program = program
	s.start(p)
	s.serves(p)
}

// storesTypes reports whether the newest snapshot of a process has format 2.
func (s *wordSite) storesTypes(p int) bool {
	_, err := s.call(p, http.MethodPost, "/truncate", "")
	require.NoError(s.t, err)
	files, err := filepath.Glob(filepath.Join(s.data(p), "machine", "*.image"))
	require.NoError(s.t, err)
	require.NotEmpty(s.t, files)
	newest, err := os.ReadFile(files[len(files)-1])
	require.NoError(s.t, err)
	return bytes.Contains(newest, []byte("main.words"))
}
