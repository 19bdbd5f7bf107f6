package command

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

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
