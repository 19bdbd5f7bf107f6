//go:build long

package node

import (
	"fmt"
	"os"
	"testing"

	"github.com/stretchr/testify/require"
)

// One process and a majority of the disks are enough. Without that majority nothing is decided. When a disk
// is back the process goes on, and nothing is lost.
func TestSummer(t *testing.T) {
	t.Parallel()
	for _, variant := range []string{"summer", "fall+summer"} {
		t.Run(variant, func(t *testing.T) {
			paths := shareDisks(t, 3)
			c := newCluster(t, 3, variant, func(c *Config) { c.Disks = paths })
			c.open()
			for _, id := range c.ids() {
				c.broadcast(id, fmt.Sprintf("from %v", id))
			}
			c.close(1, 2)
			c.broadcast(3, "alone")
			require.NoError(t, os.Rename(paths[0], paths[0]+".away"))
			c.broadcast(3, "with two disks")
			require.NoError(t, os.Rename(paths[1], paths[1]+".away"))

			sent := make(chan error, 1)
			go func() {
				_, err := c.nodes[3].Broadcast(c.ctx, []byte("at last"))
				sent <- err
			}()
			for attached[*sharedDisks](t, c.nodes[3]).all.Status()[1].Err == nil {
				_, err := c.nodes[3].Status(c.ctx)
				require.NoError(t, err)
			}
			require.Empty(t, sent, "it went on with one disk of three")
			require.NoError(t, os.Rename(paths[0]+".away", paths[0]))
			require.NoError(t, <-sent)

			c.open(1)
			require.Equal(t, c.payloads(3, 6), c.payloads(1, 6))
			require.Equal(t, "at last", c.payloads(1, 6)[5])
		})
	}
}
