//go:build long

package node_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

// The process could lead alone, and find what it has missed on the shared disks.
func TestAFullProcessTruncatesBeforeItLeads(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, last := stoppedWithAFullDisk(t, "fall+summer", 1)
		c.Start(1)
		<-time.After(time.Second)
		require.NoError(t, c.Node(1).Err())
		c.Start(2, 3)
		c.AwaitDelivered(last)
		c.AwaitDelivered(c.Broadcast(1, []byte("more")))
	})
}

// The heartbeats that allow the truncation also make the process pull.
func TestAFullProcessTruncatesBeforeItPulls(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, last := stoppedWithAFullDisk(t, "fall+summer", 3)
		c.Start()
		c.AwaitDelivered(last)
		c.AwaitDelivered(c.Broadcast(3, []byte("more")))
	})
}
