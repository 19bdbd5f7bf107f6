//go:build unix

package node

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node/memory"
	"paxon/process"
)

// smallMemory holds 85 instances of each of three processes, and 150 KB of their values.
const smallMemory = 1 << 20

// onMemory prepares three processes on small segments. Checkpoints come only when the segments ask for them.
func onMemory(t *testing.T, variant string, segments int) *cluster {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "memory")
	c := newCluster(t, 3, variant, func(c *Config) {
		c.Memory, c.Limits = dir, Limits{PayloadBytes: 64 << 10, BatchBytes: 64 << 10}
		c.Limits.CheckpointBytes, c.Limits.CheckpointBatches = 1<<30, 1<<30
	})
	_, err := c.configs[1].FormatMemory(segments, smallMemory)
	require.NoError(t, err)
	return c
}

// A decision that no living process has heard of is found in the segments.
func TestSegmentsOutliveAllProcesses(t *testing.T) {
	c := onMemory(t, "grant", 1)
	c.open(1)
	sent := []string{"short", large("long", 5000)}
	c.broadcast(1, sent...)
	c.close(1)
	c.open(2)
	require.Equal(t, sent, c.payloads(2, 2))
}

// A process that lacks instances whose room was reused does not decide them again.
func TestOvertakenLeaderWaitsForAnother(t *testing.T) {
	c := onMemory(t, "grant", 1)
	c.open(1)
	for i := range 100 {
		c.broadcast(1, fmt.Sprint(i))
	}
	c.close(1)
	c.open(3)
	sent := make(chan error, 1)
	go func(n *Node) {
		_, err := n.Broadcast(c.ctx, []byte("late"))
		sent <- err
	}(c.nodes[3])
	c.until(3, func(s Status) bool { return s.LeftBehind > 0 })
	require.ErrorContains(t, c.nodes[3].Ready(c.ctx), "cannot catch up")
	require.EqualValues(t, 1, c.status(3).NextBatch)
	c.open(1)
	require.NoError(t, <-sent)
	require.Equal(t, c.payloads(1, 101), c.payloads(3, 101))
	require.Zero(t, c.status(3).LeftBehind)
}

// Trap D4.
func TestSegmentsThatAreMadeAnew(t *testing.T) {
	c := onMemory(t, "grant", 1)
	c.open(1, 2)
	c.broadcast(2, "first")
	c.close(2)
	require.NoError(t, os.RemoveAll(c.configs[1].Memory))
	_, err := Open(c.configs[2])
	require.ErrorAs(t, err, new(*memory.UnformattedError))
	_, err = c.configs[1].FormatMemory(1, smallMemory)
	require.NoError(t, err)

	_, err = Open(c.configs[2])
	require.ErrorContains(t, err, "segments that were made anew")
	require.ErrorContains(t, c.status(1).Disks[0].Err, "another file than this process has mapped")
	require.NoError(t, c.nodes[1].Healthy(c.ctx), "a probe must not restart it")
	c.open(3) // Its directory is new, so only the greeting can tell.
	for _, id := range []process.ID{1, 3} {
		c.until(id, func(s Status) bool {
			return slices.ContainsFunc(s.Peers, func(p Peer) bool {
				return !p.Connected && contains(p.Problem, "uses the shared disks of the set")
			})
		})
	}
}

func TestMistakesWithMemory(t *testing.T) {
	c := onMemory(t, "fall+summer", 1)
	for expected, spoil := range map[string]func(c *Config){
		"expected none, or a variant with summer": func(c *Config) { c.Variant = "paxos" },

		"memory: missing for grant": func(c *Config) { c.Variant, c.Memory = "grant", "" },

		"one of the two keys":                        func(c *Config) { c.Disks = []string{"a"} },
		"room for no others":                         func(c *Config) { c.Join = true },
		"expected at least 103 MiB, or lower limits": func(c *Config) { c.Limits = Limits{} },
		"has cluster test, expected other":           func(c *Config) { c.Cluster = "other" },
	} {
		config := c.configs[1]
		config.Dir = t.TempDir()
		spoil(&config)
		_, err := Open(config)
		require.ErrorAs(t, err, new(*ConfigError))
		require.ErrorContains(t, err, expected)
	}
	c.open()
	require.NoError(t, c.configs[1].CheckMemory())
	_, err := c.nodes[1].Edit(c.ctx, Edit{Remove: []process.ID{3}})
	require.ErrorContains(t, err, "room only for the processes that the cluster began with")
}
