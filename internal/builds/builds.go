package builds

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/child"
)

// Today returns the program of a package in the working tree, such as "./cmd/paxon".
func Today(t *testing.T, pkg string) (program string) {
	t.Helper()
	return build(t, root(t), pkg)
}

// Of returns the program of a package at a commit.
func Of(t *testing.T, commit, pkg string) (program string) {
	t.Helper()
	return build(t, checkOut(t, commit), pkg, unoptimized)
}

// Against returns the program of a package in the working tree, built with the library of a commit.
func Against(t *testing.T, commit, pkg string) (program string) {
	t.Helper()
	dir := checkOut(t, commit)
	require.NoError(t, os.RemoveAll(filepath.Join(dir, pkg)))
	require.NoError(t, os.CopyFS(filepath.Join(dir, pkg), os.DirFS(filepath.Join(root(t), pkg))))
	return build(t, dir, pkg, unoptimized)
}

// unoptimized compiles faster.
const unoptimized = "-gcflags=paxon/...=-N -l -dwarf=false"

func checkOut(t *testing.T, commit string) string {
	t.Helper()
	dir, archive := t.TempDir(), filepath.Join(t.TempDir(), "source.tar")
	run(t, root(t), "git", "archive", "--output", archive, commit)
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
