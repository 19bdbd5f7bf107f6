package machine_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/smalldisk"
	"paxon/internal/wait"
	"paxon/machine"
	"paxon/node/nodetest"
)

// The disk warns once, at the start. The machine has then applied nothing of the history that fills it.
func TestAStartOnAFullDiskDropsTheHistoryThatItHasYetToApply(t *testing.T) {
	full := false
	prepare := func(c *machine.Config, m *counter) {
		if !full {
			return
		}
		files := c.Node.Storage.FS
		size := smalldisk.Used(files, "/") + 4*c.Node.Storage.SegmentBytes
		c.Node.Storage.FS = smalldisk.New(files, "/", size)
		m.before = func(machine.Command) { _ = wait.For(context.Background(), time.Millisecond) }
	}
	run(t, nodetest.Config{Processes: 1}, prepare, func(c *cluster) {
		command := strings.Repeat("x", 4<<10)
		for i := range 40 {
			c.do(c.at[1], command, i+1)
		}
		_, written := c.Node(1).Bounds()
		c.Stop(1)
		full = true
		c.Start(1)
		require.NoError(c.t, wait.For(c.ctx, time.Minute))
		first, _ := c.Node(1).Bounds()
		require.GreaterOrEqual(c.t, first, written)
		c.agree(map[string]int{command: 40})
	})
}

// The applied history fills the disk. The log would use up the rest before the machine has caught up.
func TestAMachineThatLagsDropsTheHistoryThatItHasApplied(t *testing.T) {
	const fast, slow = 200, 220
	prepare := func(c *machine.Config, m *counter) {
		if c.Node.Process != 3 {
			return
		}
		c.Node.Storage.FS = smalldisk.New(c.Node.Storage.FS, "/", 10*c.Node.Storage.SegmentBytes)
		applied := 0
		m.before = func(machine.Command) {
			applied++
			if applied > fast {
				_ = wait.For(context.Background(), 200*time.Millisecond)
			}
		}
	}
	run(t, nodetest.Config{Processes: 3}, prepare, func(c *cluster) {
		command := strings.Repeat("x", 4<<10)
		for i := range fast + slow {
			c.do(c.at[1], command, i+1)
			require.NoError(c.t, wait.For(c.ctx, 20*time.Millisecond))
		}
		require.NoError(c.t, c.Node(3).Err())
		c.agree(map[string]int{command: fast + slow})
	})
}
