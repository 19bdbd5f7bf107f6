//go:build unix && long

package node

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// The slots and the heaps are used many times over. At the end one process is enough.
func TestSegmentsAreReused(t *testing.T) {
	t.Parallel()
	for _, variant := range []string{"summer", "fall+summer", "grant"} {
		t.Run(variant, func(t *testing.T) {
			c := onMemory(t, variant, 3)
			c.open()
			sent := c.load("m", 4, 10)
			for i := range 200 {
				c.broadcast(1, large(fmt.Sprint(i), 10+i%5*16000))
			}
			c.requireSame(sent + 200)
			c.close(1, 2)
			require.NoError(t, os.Remove(filepath.Join(c.configs[1].Memory, "segment1")))
			c.broadcast(3, "alone")
			require.NoError(t, c.nodes[3].Ready(c.ctx))
			c.open(1)
			c.broadcast(1, "with two segments")
			require.Equal(t, c.payloads(3, sent+202), c.payloads(1, sent+202))
			require.ErrorIs(t, c.status(1).Disks[0].Err, os.ErrNotExist)
		})
	}
}

// A follower may have written nothing into its share. But it would name its clients as before.
func TestAnEmptiedDirectoryIsRefusedByItsSegments(t *testing.T) {
	for _, c := range []*cluster{onMemory(t, "grant", 1), onMemory(t, "summer", 3), tableCluster(t)} {
		c.open(1, 2)
		c.broadcast(2, "first")
		c.close(1, 2)
		emptied := c.configs[2]
		emptied.Dir = t.TempDir()
		const refusal = "is new, but p2 has used the segments"
		require.ErrorContains(t, emptied.CheckMemory(), refusal)
		for range 2 {
			_, err := Open(emptied)
			require.ErrorContains(t, err, refusal, emptied.Variant)
		}
		c.open(2, 3) // One has its own directory, and the other is late.
		c.broadcast(3, "second")
	}
}
