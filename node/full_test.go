package node_test

import (
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/smalldisk"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

// stoppedWithAFullDisk returns a stopped cluster, and its last message. One process has missed more than its
// disk has room for, and less than the history that retainBytes lets it drop from its next start on.
func stoppedWithAFullDisk(t *testing.T, variant string, full process.ID) (*nodetest.Cluster, tob.Position) {
	t.Helper()
	const (
		messageBytes = 16 << 10
		stored       = 100
		missed       = 40
		room         = missed * messageBytes / 2
	)
	var retain, size int64
	configure := func(id process.ID, c *node.Config) {
		c.RetainBytes = retain
		c.Options.Limits.CheckpointBatches = 8
		if id == full && size > 0 {
			c.Storage.FS = smalldisk.New(c.Storage.FS, "/", size)
		}
	}
	c := nodetest.New(t, nodetest.Config{Variant: variant, Configure: configure})
	broadcast := func(count int) (last tob.Position) {
		for range count {
			last = c.Broadcast(2, make([]byte, messageBytes))
		}
		c.AwaitDelivered(last)
		return last
	}
	broadcast(stored)
	c.Stop(full)
	last := broadcast(missed)
	c.Stop()
	retain = messageBytes
	size = smalldisk.Used(c.Files(full), "/") + room
	return c, last
}

// The truncation never comes, because the others stay down.
func TestANearlyFullProcessStillLeadsAlone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const room = 512 << 10 // Less than the reserve and a segment.
		var size int64
		configure := func(_ process.ID, c *node.Config) {
			c.RetainBytes = 1 << 20
			if size > 0 {
				c.Storage.FS = smalldisk.New(c.Storage.FS, "/", size)
			}
		}
		c := nodetest.New(t, nodetest.Config{Variant: "fall+summer", Configure: configure})
		c.Stop()
		size = smalldisk.Used(c.Files(1), "/") + room
		c.Start(1)
		require.Len(t, c.Node(1).ShortOfRoom(), 1)
		c.Broadcast(1, []byte("alone"))
	})
}
