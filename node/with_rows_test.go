//go:build unix

package node

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node/memory"
)

// tableCluster has rings of 64 KiB.
func tableCluster(t *testing.T) *cluster {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "memory")
	c := newCluster(t, 3, "table", func(c *Config) {
		c.Memory, c.Options.Limits.Payload, c.Options.Limits.Batch = dir, 8<<10, 8<<10
	})
	_, err := c.configs[1].FormatMemory(1, 200<<10)
	require.NoError(t, err)
	return c
}

func TestTableOutlastsItsProcesses(t *testing.T) {
	t.Parallel()
	c := tableCluster(t)
	c.open()
	sent := c.load("a", 2, 10)
	c.close(1)
	for range 40 { // The rings go round several times.
		sent += len(c.broadcast(2, large(string(rune('A'+sent%40)), 7<<10)))
	}
	c.close(2)
	c.open(1) // It has to skip, and is needed for a majority.
	sent += c.load("b", 2, 10)
	c.close(1, 3)
	c.open()
	c.requireSame(sent + c.load("c", 2, 10))
}

func TestTableMistakes(t *testing.T) {
	c := tableCluster(t)
	config := c.configs[1]
	config.Memory = ""
	require.ErrorContains(t, config.Check(), "paxon memory format")
	config.Memory = t.TempDir()
	_, err := config.FormatMemory(3, 0)
	require.ErrorContains(t, err, "3 segments for a table")
	_, err = config.FormatMemory(1, 64<<10)
	require.ErrorContains(t, err, "at least 1 MiB")

	config = c.configs[1]
	config.Variant = "grant"
	require.ErrorAs(t, config.CheckMemory(), new(*memory.MismatchError))

	c.open(1)
	c.close(1)
	require.NoError(t, os.RemoveAll(config.Memory))
	_, err = c.configs[1].FormatMemory(1, 200<<10)
	require.NoError(t, err)
	_, err = Open(c.configs[1])
	require.ErrorContains(t, err, "made anew")
}
