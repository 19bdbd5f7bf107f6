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
	require.Eventually(t, func() bool { return !c.running[1].host.Peers()[3].Connected },
		guard, time.Millisecond)
	_, err := c.running[1].Edit(c.ctx, Edit{Remove: []process.ID{2}})
	require.ErrorContains(t, err, "of the acceptors [p1 p3] that would stay, p1 reaches only [p1]")
	_, err = c.running[1].Edit(c.ctx, Edit{Remove: []process.ID{3}})
	require.NoError(t, err)
	require.Equal(t, []process.ID{1, 2}, c.settled())
}

// The newcomer p4 never runs.
func TestAReplacementOfAnAcceptorIsCalledOff(t *testing.T) {
	for _, e := range []Edit{{Cancel: true}, {Remove: []process.ID{4}}} {
		c := newRegistersCluster(t, nil)
		_, err := c.running[1].Edit(c.ctx, Edit{
			Add: []process.ID{4}, Remove: []process.ID{3},
			Addresses: map[process.ID]string{4: c.relays[4].Address()},
		})
		require.NoError(t, err)
		_, err = c.running[1].Edit(c.ctx, e)
		require.NoError(t, err)
		require.Equal(t, c.members, c.settled())
	}
}
