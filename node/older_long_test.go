//go:build long

package node

import (
	"fmt"
	"testing"

	"paxon/process"
)

// A process starts while the others are down, and is killed at once. Another one misses some of these starts.
// Neither directory is taken for a copy.
func TestStartsThatNobodyHeardOf(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 3, "fall+spring", nil)
	c.open()
	sent := c.load("before", 1, 2)
	kill := func(id process.ID) {
		n := c.nodes[id]
		c.kill(id)
		_ = n.host.Release()
	}
	c.close()
	for range 3 {
		c.open(3)
		kill(3)
	}
	c.open()
	sent += c.load("all", 1, 2)
	kill(1)
	for i := range 3 {
		kill(3)
		c.open(3)
		sent += c.load(fmt.Sprint("away", i), 1, 2)
	}
	c.open(1)
	c.requireSame(sent + c.load("after", 1, 2))
}
