package node

import (
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node/internal/founding"
	"paxon/node/storage"
	"paxon/process"
)

// until waits for a condition on the status of a process.
func (c *cluster) until(id process.ID, holds func(s Status) bool) {
	c.t.Helper()
	require.Eventually(c.t, func() bool { return holds(c.status(id)) }, guard, time.Millisecond)
}

// contains says whether a text has all the words.
func contains(text string, words ...string) bool {
	for _, word := range words {
		if !strings.Contains(text, word) {
			return false
		}
	}
	return true
}

// edit changes the configuration of a process.
func (c *cluster) edit(id process.ID, by func(c *Config)) {
	config := c.configs[id]
	config.Peers = maps.Clone(config.Peers)
	options := *config.Options
	config.Options = &options
	by(&config)
	c.configs[id] = config
}

// With different windows, two processes could both believe that they may write an instance without a read. So
// they refuse each other, and neither has a leader.
func TestProcessesWithOtherWindowsAreRefused(t *testing.T) {
	c := newCluster(t, 2, "fall", func(config *Config) {
		config.Options.Limits.Window = uint64(config.Process)
	})
	c.open()
	c.until(1, func(s Status) bool { return s.Links.Refused > 0 && s.Leader == 0 })
}

// A stopped process gets another list of peers, by which it would be a majority alone. It does not start
// until the list is right again. Addresses may change.
func TestMembersStay(t *testing.T) {
	moved := newRelay(t) // Its cleanup runs after that of the processes.
	c := newCluster(t, 3, "fall+spring", nil)
	c.open()
	c.load("before", 1, 2)
	c.close(3)
	right := c.configs[3]
	for _, edit := range []func(c *Config){
		func(c *Config) { delete(c.Peers, 1); delete(c.Peers, 2) },
		func(c *Config) { c.Peers[4] = "127.0.0.1:1" },
	} {
		c.configs[3] = right
		c.edit(3, edit)
		_, err := Open(c.configs[3])
		var agreed *storage.AgreedError
		require.ErrorAs(t, err, &agreed)
		require.ErrorContains(t, err,
			"belongs to the cluster of p1, p2, p3, not of "+founding.Names(c.configs[3].ids()))
	}
	c.configs[3] = right
	moved.Point(c.nodes[1].Addr().String(), c.nodes[1].host.Ended)
	c.edit(3, func(c *Config) { c.Peers[1] = moved.Address() })
	c.open(3)
	c.requireSame(6 + c.load("after", 1, 2))
}

// All processes restart with another window, and with fewer clients to remember, and are refused: see
// TestWindowMustStay of package fall and TestLimitsOfClientsMustStay of package tob.
func TestLimitsStay(t *testing.T) {
	c := newCluster(t, 1, "fall", nil)
	c.open()
	c.close()
	right := c.configs[1]
	for _, edit := range []func(c *Config){
		func(c *Config) { c.Options.Limits.Window-- },
		func(c *Config) { c.Options.Limits.Clients-- },
		func(c *Config) { c.Options.Limits.ClientIdle++ },
	} {
		c.configs[1] = right
		c.edit(1, edit)
		_, err := Open(c.configs[1])
		var agreed *storage.AgreedError
		require.ErrorAs(t, err, &agreed)
		require.ErrorContains(t, err, "limits window=16 client-idle=1048576 clients=65536, not "+
			c.configs[1].Options.Agreed())
		require.ErrorContains(t, err, `change them by "paxon members"`)
	}
	c.configs[1] = right
	c.edit(1, func(c *Config) { c.Options.Limits.Batch /= 2 })
	c.open()
}

// A directory of an earlier format does not name the members. After its next start it does.
func TestDirectoryOfBeforeMembers(t *testing.T) {
	c := newCluster(t, 1, "fall+spring", nil)
	c.open()
	c.broadcast(1, "a")
	c.close()
	for _, name := range []string{"agreed.json", "starts.json"} {
		require.NoError(t, os.Remove(filepath.Join(c.configs[1].Dir, name)))
	}
	c.open()
	require.Len(t, c.delivered(1, 1), 1)
	c.close()
	c.edit(1, func(c *Config) { c.Peers[2] = "127.0.0.1:1" })
	_, err := Open(c.configs[1])
	require.ErrorContains(t, err, "to the cluster of p1, not of p1, p2")
}

// New processes begin with different lists, so that no directory could tell. Both sides report it, until the
// lists are the same.
func TestNewcomerWithOtherMembers(t *testing.T) {
	c := newCluster(t, 3, "fall+spring", nil)
	right := c.configs[3]
	c.edit(3, func(c *Config) { delete(c.Peers, 2) })
	c.open()
	c.load("of three", 0, 0)
	for _, id := range []process.ID{1, 3} {
		other := 4 - id
		c.until(id, func(s Status) bool {
			for _, p := range s.Peers {
				if p.ID == other {
					require.False(t, p.Connected)
					return contains(p.Problem, "is in a cluster of", "p1, p2, p3", "p1, p3")
				}
			}
			return false
		})
	}
	c.until(2, func(s Status) bool { return contains(s.Links.Refusal+s.Peers[1].Problem, "p3") })
	c.close(3)
	require.NoError(t, os.RemoveAll(right.Dir)) // It has never talked to another process.
	c.configs[3] = right
	c.open(3)
	c.until(1, func(s Status) bool { return s.Peers[1].Connected && s.Peers[1].Problem == "" })
	c.requireSame(c.load("of all", 1, 2))
}
