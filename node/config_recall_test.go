package node_test

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
)

// forget leaves a configuration only what belongs to its own process.
func forget(c *node.Config) {
	c.Cluster, c.Process, c.Variant, c.Peers, c.Join = "", 0, "", nil, false
	c.JoinAs, c.Joining, c.Limits = "", node.Joining{}, node.Limits{}
}

func TestFoundersAndNewcomersOpenFromTheirDirectories(t *testing.T) {
	t.Parallel()
	grow(t, "multi", func(machine process.ID, c *node.Config) {
		if machine <= 3 {
			c.Limits.Window = 5
		}
	}, func(g *growing) {
		g.Start(4)
		g.await(1, "1 2 3 4:m4")
		g.change = func(_ process.ID, c *node.Config) { forget(c) }
		for _, id := range g.Running() {
			g.Stop(id)
		}
		for id := range process.ID(4) {
			g.Start(id + 1)
		}
		for _, id := range g.Running() {
			_, err := g.Node(id).Broadcast(g.t.Context(), []byte("back"))
			require.NoError(g.t, err)
			c := g.Node(id).Config()
			recalled := []any{c.Cluster, c.Process, c.Variant, c.Join}
			require.Equal(g.t, []any{"test", id, "multi", id == 4}, recalled)
		}
	})
}

func TestSettingsThatContradictTheDirectoryAreRefused(t *testing.T) {
	t.Parallel()
	grow(t, "fall+spring", nil, func(g *growing) {
		g.Stop(1)
		for says, contradict := range map[string]func(*node.Config){
			`"other"`:  func(c *node.Config) { c.Cluster = "other" },
			"p2":       func(c *node.Config) { c.Process, c.Listen = 2, "free:1" },
			`"paxos"`:  func(c *node.Config) { c.Variant = "paxos" },
			"window=5": func(c *node.Config) { c.Limits.Window = 5 },
			"joined":   func(c *node.Config) { c.Join = true },
		} {
			g.change = func(_ process.ID, c *node.Config) {
				forget(c)
				contradict(c)
			}
			require.ErrorContains(g.t, g.TryStart(1), says)
		}
		g.change = func(_ process.ID, c *node.Config) { forget(c) }
		g.Start(1)
	})
}

func TestADirectoryRemembersTheLastAddresses(t *testing.T) {
	t.Parallel()
	own := node.Config{Dir: "dir", Log: "panic"}
	own.Storage.FS = vfs.NewMem()
	_, remembers, err := own.Recall()
	require.NoError(t, err)
	require.False(t, remembers)
	_, err = node.Open(own)
	require.ErrorContains(t, err, "cluster: missing", "an empty directory founds nothing")

	for _, address := range []string{"localhost:0", "127.0.0.1:0"} {
		c := own
		c.Cluster, c.Process, c.Peers, c.AutoInit = "one", 1, map[process.ID]string{1: address}, true
		n, err := node.Open(c)
		require.NoError(t, err)
		require.NoError(t, n.Close())
		recalled, remembers, err := own.Recall()
		require.NoError(t, err)
		require.True(t, remembers)
		require.Equal(t, c.Peers, recalled.Peers)
	}
	own.JoinAs = nodetest.Address(1)
	moved, _, err := own.Recall()
	require.NoError(t, err)
	require.Equal(t, own.JoinAs, moved.Peers[1])
}

// A program asks Recall whether it must found or join. Both are still to do after such a start.
func TestADirectoryRemembersNoFounderThatStillWaits(t *testing.T) {
	t.Parallel()
	own := node.Config{Dir: "dir", Log: "panic"}
	own.Storage.FS = vfs.NewMem()
	founder := own
	founder.Cluster, founder.Process, founder.Peers = "one", 1, map[process.ID]string{1: "127.0.0.1:0"}
	for _, founds := range []bool{false, true} {
		n, err := node.Open(founder)
		require.NoError(t, err)
		if founds {
			require.NoError(t, n.Init())
			require.NoError(t, n.AwaitLeader(t.Context()))
		}
		require.NoError(t, n.Close())
		_, remembers, err := own.Recall()
		require.NoError(t, err)
		require.Equal(t, founds, remembers)
	}
}
