package command

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// init keeps the journals of all tests out of the user's cache. Go's own cache stays where it is.
func init() {
	cache := filepath.Join(os.TempDir(), fmt.Sprint("paxon-test-cache-", os.Getuid()))
	if os.Getenv("XDG_CACHE_HOME") == cache { // A test has started this program again.
		return
	}
	builds, err := exec.Command("go", "env", "GOCACHE").Output()
	if err == nil {
		err = errors.Join(os.Setenv("GOCACHE", strings.TrimSpace(string(builds))),
			os.Setenv("XDG_CACHE_HOME", cache))
	}
	if err != nil {
		panic(err)
	}
}

// measured is a measurement that says nothing, but goes all the way.
func measured(t *testing.T, args ...string) result {
	t.Helper()
	dir := t.TempDir()
	r := paxon(t, "", append([]string{
		"bench", "--dir", dir, "--duration", "50ms", "--warm-up", "10ms", "--repeat", "2",
	}, args...)...)
	left, err := os.ReadDir(dir)
	require.NoError(t, err)
	assert.Empty(t, left, "the storage is left")
	return r
}
