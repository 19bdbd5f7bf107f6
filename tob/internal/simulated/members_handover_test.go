package simulated_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/tob"
)

// The next leader may lack a message that its sender has delivered. If it rejected the FORWARD that follows,
// the sender would wait for a retransmission: 400 ms.
func TestHandoverToALeaderThatLags(t *testing.T) {
	for lag := range 6 { // With more, p3 stays over a window behind, and may not lead (OM2).
		c := newChanging(t, "fall+spring")
		c.edit(1, tob.Edit{Learn: ids{4}})
		c.broadcast(4)
		c.load(4)
		c.calm.slower[[2]process.ID{1, 3}] = time.Duration(lag) * time.Millisecond
		c.acks = nil
		c.edit(4, tob.Edit{Leader: 3})
		c.pass(time.Second)
		require.EqualValues(t, 3, c.leader(4))
		for i, at := range c.acks[1:] {
			require.LessOrEqual(t, at-c.acks[i], 30*time.Millisecond, "a lag of %d ms", lag)
		}
	}
}
