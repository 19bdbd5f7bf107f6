//go:build long

package laws_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// copied is the examples in a module of their own, which has Paxon from this clone.
func copied(t *testing.T) string {
	t.Helper()
	clone, err := filepath.Abs("../..")
	require.NoError(t, err)
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS(filepath.Join(clone, "examples"))))
	files, err := filepath.Glob(filepath.Join(dir, "*", "*.go"))
	require.NoError(t, err)
	require.NotEmpty(t, files)
	edit := func(from, to string, changes ...string) {
		text, err := os.ReadFile(from)
		require.NoError(t, err)
		changed := strings.NewReplacer(changes...).Replace(string(text))
		require.NoError(t, os.WriteFile(to, []byte(changed), 0o600))
	}
	for _, file := range files {
		edit(file, file, `"paxon/examples/`, `"mine/`)
	}
	edit(filepath.Join(clone, "go.mod"), filepath.Join(dir, "go.mod"),
		"module paxon\n", "module mine\n\nrequire paxon v0.0.0\n\nreplace paxon => "+clone+"\n")
	edit(filepath.Join(clone, "go.sum"), filepath.Join(dir, "go.sum"))
	return dir
}

// run runs the go command in a directory.
func run(t *testing.T, dir string, args ...string) (out string, err error) {
	t.Helper()
	c := exec.CommandContext(t.Context(), "go", args...)
	c.Dir, c.Env = dir, append(os.Environ(), "GOWORK=off")
	text, err := c.CombinedOutput()
	return string(text), err
}

// An example that is copied into another module compiles and passes there, tests included.
func TestExamplesCanBeCopied(t *testing.T) {
	dir := copied(t)
	const quick = "^(Example|TestElection|TestRefused|TestLinesGetPositions)$"
	out, err := run(t, dir, "test", "-run", quick, "./...")
	require.NoError(t, err, out)
	require.NotContains(t, out, "no tests to run")

	inside := "package weighted\n\nimport _ \"paxon/internal/fake\"\n"
	require.NoError(t, os.WriteFile(filepath.Join(dir, "weighted", "inside_test.go"), []byte(inside), 0o600))
	out, err = run(t, dir, "test", "./weighted")
	require.Error(t, err)
	require.Contains(t, out, "use of internal package paxon/internal/fake not allowed")
}
