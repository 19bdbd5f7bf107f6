//go:build long

package node

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
)

func TestARemovalThatWouldLeaveNoMajorityIsRefused(t *testing.T) {
	t.Parallel()
	c := newRegistersCluster(t, nil)
	c.close(3)
	require.Eventually(t, func() bool { return !c.running[1].links.Stats().Peers[3].Connected },
		guard, time.Millisecond)
	_, err := c.running[1].Edit(c.ctx, Edit{Remove: []process.ID{2}})
	require.ErrorContains(t, err, "of the acceptors [p1 p3] that would stay, p1 reaches only [p1]")
	_, err = c.running[1].Edit(c.ctx, Edit{Remove: []process.ID{3}})
	require.NoError(t, err)
	require.Equal(t, []process.ID{1, 2}, c.settled())
}
