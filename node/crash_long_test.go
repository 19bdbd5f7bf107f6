//go:build long

package node

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
)

func TestAProcessThatWasDownCatchesUpAndCostsTheOthersLittle(t *testing.T) {
	c := newCluster(t, 3, "paxos", func(c *Config) { c.Options.Limits.CheckpointBytes = 1 << 20 })
	c.open()
	c.broadcast(3, "before")
	c.close(3)
	const size = 64 << 10
	count := 0
	send := func() {
		count++
		c.broadcast(process.ID(1+count%2), large(fmt.Sprint(count), size))
	}
	for count < 200 {
		send()
	}
	for _, n := range []*Node{c.nodes[1], c.nodes[2]} {
		status := func() Status {
			s, err := n.Status(c.ctx)
			require.NoError(t, err)
			return s
		}
		for status().Storage.RecordBytes > 4<<20 {
			send() // The next fsync drops the registers that a checkpoint has made unnecessary.
		}
		for _, p := range status().Peers {
			require.LessOrEqual(t, p.Kept, n.options.Retransmit.Window)
		}
		require.Zero(t, status().Pending)
	}
	c.open(3)
	c.requireSame(count + 1)
	c.broadcast(3, "after")
	c.requireSame(count + 2)
}
