//go:build long

package machine_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
)

// The state of one replica is emptied, and the images of the others are slow. Those are removed meanwhile.
func TestAProcessStaysUntilTheMembersHaveItsState(t *testing.T) {
	for _, k := range []struct {
		variant string
		remove  []process.ID
	}{
		{"fall+spring", []process.ID{1, 2}},
		{"fall+spring", []process.ID{1}}, // A quorum needs the state, because p2 may fail next.
		{"cheap+fall+spring", []process.ID{1, 2}},
		{"fall+spring+summer", []process.ID{1, 2}},
		{"summer", []process.ID{1}},
		{"fall+winter", []process.ID{1}},
	} {
		t.Run(k.variant, func(t *testing.T) {
			slow := func(c *machine.Config, _ *counter) { c.ImageRate = slowRate }
			run(t, nodetest.Config{Variant: k.variant}, slow, func(c *cluster) {
				word := strings.Repeat("a", 3*slowRate)
				c.do(c.at[1], word, 1)
				c.truncate(1, 3)
				if k.variant != "cheap+fall+spring" {
					c.truncate(2)
				}
				c.empty(3)
				_, err := c.Node(1).Edit(c.ctx, node.Edit{Remove: k.remove})
				require.NoError(c.t, err)
				require.False(c.t, c.status(3).NeedsImage)
				for _, id := range k.remove {
					require.ErrorIs(c.t, c.AwaitEnd(id), node.ErrRemoved)
				}
				c.do(c.at[3], word, 2)
			})
		})
	}
}
