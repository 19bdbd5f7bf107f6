//go:build long

package page

import (
	"context"
	"os"
	"os/exec"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

func TestBuild(t *testing.T) {
	dir, temporary := t.TempDir(), t.TempDir()
	t.Setenv("TMPDIR", temporary)
	require.NoError(t, os.CopyFS(dir, fstest.MapFS{
		"go.mod": {Data: []byte("module mine\nrequire other v0.0.0\nreplace other => ./other\n")},
		"main_js.go": {
			Data: []byte("//go:build mine\n\npackage main\n\nimport _ \"other\"\n\nfunc main() {}\n"),
		},
		"other/go.mod":       {Data: []byte("module other\n")},
		"other/other.go":     {Data: []byte("package other\n")},
		"other/LICENSE.md":   {Data: []byte("Copyright Somebody\n")},
		"wrong/main.go":      {Data: []byte("package main\n\nfunc main() { propose() }\n")},
		"library/library.go": {Data: []byte("package library\n")},
	}))
	e, err := Build(t.Context(), dir, ".", "-tags=mine")
	require.NoError(t, err)
	require.Equal(t, "\x00asm", string(e.Wasm[:4]))
	require.Contains(t, string(e.Exec), "globalThis.Go = ")
	require.Regexp(t, "The Go Authors|go.dev/LICENSE", string(e.notices))
	require.Contains(t, string(e.notices), "other, which has this licence:\n\nCopyright Somebody")

	_, err = Build(t.Context(), dir, "./wrong")
	require.ErrorContains(t, err, "main.go:3:15: undefined: propose")
	require.ErrorAs(t, err, new(*exec.ExitError))
	_, err = Build(t.Context(), dir, "./library")
	require.ErrorContains(t, err, "expected a package main")

	ended, cancel := context.WithCancel(t.Context())
	cancel()
	_, err = Build(ended, dir, ".")
	require.ErrorIs(t, err, context.Canceled)

	t.Setenv("PATH", "")
	_, err = Build(t.Context(), dir, ".")
	require.ErrorContains(t, err, "install Go")
	require.Empty(t, names(t, temporary))
}
