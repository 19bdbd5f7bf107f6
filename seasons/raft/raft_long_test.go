//go:build long

package raft_test

import (
	"bytes"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/sweep"
	"paxon/internal/tooling/suite"
	"paxon/node"
	"paxon/node/backup"
	"paxon/node/nodetest"
	"paxon/node/storage"
	"paxon/seasons/internal/seasontest"
	"paxon/sim"
)

func TestSuite(t *testing.T) { conforms(t, sweep.Size(20, 100), suite.ShortLayers()...) }

func TestThinLinks(t *testing.T) {
	c := sim.DefaultConfig(seasontest.Variant(t, "raft"), 3)
	c.Links = sim.ThinLinks
	for seed := range sweep.Size[uint64](40, 200) {
		require.Nil(t, sim.Run(c, seed, nil).Violation, "seed %d", seed)
	}
}

// A log that began at index 1 would commit batches in instances that the history has already.
func TestAClusterContinuesABackup(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		first := nodetest.New(t, nodetest.Config{Variant: "raft"})
		first.Broadcast(1, []byte("a"))
		last := first.Broadcast(1, []byte("b"))
		var b bytes.Buffer
		_, err := first.Node(1).Backup(t.Context(), &b, node.BackupOptions{})
		require.NoError(t, err)
		var name string
		_, err = backup.Read(t.Context(), bytes.NewReader(b.Bytes()), func(r *backup.Reader) error {
			name = r.Header().Name("second")
			return nil
		})
		require.NoError(t, err)
		second := nodetest.New(t, nodetest.Config{
			Variant: "raft", Open: func(c node.Config) (*node.Node, error) {
				c.Cluster = name
				_, err := node.Restore(t.Context(), c, bytes.NewReader(b.Bytes()))
				require.NoError(t, err)
				return node.Open(c)
			},
		})
		require.Greater(t, second.Broadcast(2, []byte("c")).Instance, last.Instance)
	})
}

// After a power failure only the log has the last batches, in records that a backup knows.
func TestASurvivorHasItsEntries(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Variant: "raft", Processes: 1})
		c.Broadcast(1, []byte("a"))
		at := c.Broadcast(1, []byte("b"))
		c.PowerFailure(1)
		s, err := node.OpenSurvivor("p1", storage.Options{FS: c.Files(1)})
		require.NoError(t, err)
		defer s.Close()
		require.Less(t, s.Decided, s.Next)
		require.Equal(t, at.Instance+1, s.Next)
	})
}
