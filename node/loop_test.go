package node

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node/internal/host"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/tob"
)

// A process receives far more instances at a time than its window has room for. They are in order, and none
// of them is sent again. It delivers all.
func TestManyInstancesInOneIterationAreDelivered(t *testing.T) {
	c := newCluster(t, 3, "fall+spring", nil)
	c.foundAndOpen(3)
	n := c.nodes[3]
	require.EqualValues(t, 40<<20, n.loop.Store.WindowBytes)
	count := register.Instance(10 * n.options.Limits.Ahead)
	round := register.Round{Number: 1, Process: 1, Incarnation: 1}
	client := tob.Client{Process: 1, Incarnation: 1, Born: 1}
	var packets []retransmit.Packet
	for l := register.Instance(1); l <= count; l++ {
		batch := tob.AppendFrame(nil, tob.Broadcast{
			Client: client, Sequence: uint64(l), Payload: fmt.Append(nil, l),
		})
		packets = append(packets,
			retransmit.Packet{From: 1, Seq: uint64(l), Base: 1, Body: register.Write{
				Instance: l, Round: round, Value: batch,
			}},
			retransmit.Packet{From: 1, Body: tob.Decision{Instance: l, Round: round}})
	}
	n.loop.Arrived(process.ID(1), packets)
	var next register.Instance
	for range 2 { // An iteration handles its calls before its packets.
		var err error
		next, err = host.Ask(c.ctx, n.host, func() register.Instance {
			return n.loop.parts.TOB().Next()
		})
		require.NoError(t, err)
	}
	require.Equal(t, count+1, next)
}
