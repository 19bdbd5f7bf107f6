package builds

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/child"
)

// LastRelease is the commit whose programs must keep working, and whose clusters must upgrade.
const LastRelease = "78369956"

// Today returns the program of a package in the working tree, such as "./cmd/paxon".
func Today(t *testing.T, pkg string) (program string) {
	t.Helper()
	return build(t, root(t), pkg)
}

// Released returns the program of a package in the last release.
func Released(t *testing.T, pkg string) (program string) {
	t.Helper()
	return build(t, ReleasedTree(t), pkg, unoptimized)
}

// OnRelease returns the program of a package in the working tree, built with the last release as its Paxon.
func OnRelease(t *testing.T, pkg string) (program string) {
	t.Helper()
	tree := ReleasedTree(t)
	require.NoError(t, os.RemoveAll(filepath.Join(tree, pkg)))
	require.NoError(t, os.CopyFS(filepath.Join(tree, pkg), os.DirFS(filepath.Join(root(t), pkg))))
	return build(t, tree, pkg, unoptimized)
}

// unoptimized compiles faster.
const unoptimized = "-gcflags=paxon/...=-N -l -dwarf=false"

// ReleasedTree returns a new folder with the files of the last release.
func ReleasedTree(t *testing.T) (dir string) {
	t.Helper()
	dir, archive := t.TempDir(), filepath.Join(t.TempDir(), "source.tar")
	run(t, root(t), "git", "archive", "--output", archive, LastRelease)
	run(t, dir, "tar", "-xf", archive)
	return dir
}

func root(t *testing.T) string {
	t.Helper()
	return strings.TrimSpace(run(t, ".", "git", "rev-parse", "--show-toplevel"))
}

func build(t *testing.T, source, pkg string, flags ...string) (program string) {
	t.Helper()
	program = filepath.Join(t.TempDir(), filepath.Base(pkg))
	args := slices.Concat([]string{"build", "-ldflags=-s", "-o", program}, flags, []string{pkg})
	run(t, source, "go", args...)
	return program
}

func run(t *testing.T, dir, name string, args ...string) string {
	t.Helper()
	out, err := child.Command(t.Context(), dir, name, args...).CombinedOutput()
	require.NoError(t, err, "%s %s:\n%s", name, args, out)
	return string(out)
}
