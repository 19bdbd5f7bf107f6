package main

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"
)

// install puts a script in front of the PATH, as the go command.
func install(t *testing.T, script string) {
	t.Helper()
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "go"), []byte("#!/bin/sh\n"+script), 0o700))
	t.Setenv("PATH", dir+string(os.PathListSeparator)+os.Getenv("PATH"))
}

// The installed go command names the Go that the user has selected, and fills the cache. It builds nothing.
func TestTheSelectedGoBuildsARelease(t *testing.T) {
	source := clone(t)
	selected, err := findToolchain(t.Context(), source)
	require.NoError(t, err)
	calls := filepath.Join(t.TempDir(), "calls")
	install(t, fmt.Sprintf(`echo "$*" >>'%s'
case $1 in env | mod) [ "$GOENV" != off ] && exec '%s/bin/go' "$@" ;; esac
echo "the installed Go has got: $*" >&2
exit 1`, calls, selected.root))
	status, problems := runWith(t, "--source", source, "--platforms", runtime.GOOS+"/"+runtime.GOARCH,
		"small.example/paxon", "v0.1.0", filepath.Join(t.TempDir(), "out"))
	require.Zero(t, status, problems)
	called, err := os.ReadFile(calls)
	require.NoError(t, err)
	require.Contains(t, string(called), "mod download\nenv GOMODCACHE\n")
}

func TestOnlyALaterGoLeavesTheMigrationToAnother(t *testing.T) {
	install(t, `echo "/$GOTOOLCHAIN"; echo "$GOTOOLCHAIN"`)
	for selected, migrating := range map[string]string{
		"go1.27.0": "go1.27.0", "go1.27.9": "go1.27.9", "go1.28rc1": earlierGo, "go1.29.0": earlierGo,
	} {
		t.Setenv("GOTOOLCHAIN", selected)
		all, err := findToolchains(t.Context(), t.TempDir())
		require.NoError(t, err)
		require.Equal(t, toolchain{"/" + selected, selected}, all.of("paxon"))
		require.Equal(t, toolchain{"/" + migrating, migrating}, all.of(migration))
	}
}
