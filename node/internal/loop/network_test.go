package loop

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/sending"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/tob"
)

// sent records packets.
type sent struct {
	packets, delayed []arrival
	rank             map[process.ID]int // Of the last flush.
}

func (s *sent) Send(to process.ID, p retransmit.Packet) {
	s.packets = append(s.packets, arrival{to, p})
}

func (s *sent) SendDelayed(to process.ID, p retransmit.Packet) {
	s.delayed = append(s.delayed, arrival{to, p})
}

func (s *sent) FlushInOrder(rank map[process.ID]int) { s.rank = rank }

func TestADecisionIsDelayed(t *testing.T) {
	links := &sent{}
	n := NewNetwork(1, []process.ID{1, 2}, links)
	decision := retransmit.Packet{Body: tob.Decision{Instance: 1}}
	n.Send(2, decision)
	n.Send(2, packet(2))
	require.Equal(t, []arrival{{2, decision}}, links.delayed)
	require.Equal(t, []arrival{{2, packet(2)}}, links.packets)

	n.Heard(2, retransmit.Packet{Body: tob.Forward{}})
	for range sending.AwaitedDecisions {
		n.Send(2, decision) // It may be what p2 waits for.
	}
	require.Len(t, links.delayed, 1)
	n.Send(2, decision)
	require.Len(t, links.delayed, 2)
}

// With a disk for each process, the follower that was late last time may be the first to answer now.
func TestRequestsToALateFollowerAreNotDelayed(t *testing.T) {
	links := &sent{}
	n := NewNetwork(1, []process.ID{1, 2, 3}, links)
	n.Send(3, retransmit.Packet{Body: tob.Decision{Instance: 1}})
	n.Heard(3, retransmit.Packet{Body: register.AckWrite{Instance: 1}})
	n.Send(3, retransmit.Packet{Body: register.Read{Instance: 2}})
	n.Send(3, retransmit.Packet{Body: register.Write{Instance: 2}})
	require.Len(t, links.packets, 2)
}

func TestTheFollowerThatAnsweredInTimeIsWrittenToFirst(t *testing.T) {
	links := &sent{}
	n := NewNetwork(1, []process.ID{1, 2, 3}, links)
	l := &Loop{Network: n, gate: gate{closed: true}} // So it needs no parts.
	for i, prompt := range []process.ID{3, 2, 3} {
		instance := register.Instance(i + 1)
		late := 5 - prompt
		answer := retransmit.Packet{Body: register.AckWrite{Instance: instance}}
		n.Heard(prompt, answer)
		n.Send(2, retransmit.Packet{Body: tob.Decision{Instance: instance}})
		n.Heard(late, answer)
		l.flush()
		require.Less(t, links.rank[prompt], links.rank[late])
	}
}

func TestPacketsToItselfArriveAfterwards(t *testing.T) {
	links := &sent{}
	n := NewNetwork(1, []process.ID{1, 2}, links)
	n.Send(1, packet(1))
	n.Send(2, packet(2))
	n.Send(1, packet(3))
	require.Equal(t, []arrival{{2, packet(2)}}, links.packets)
	var received []uint64
	receive := func(from process.ID, p retransmit.Packet) {
		require.Equal(t, process.ID(1), from)
		if p.Seq == 1 {
			n.Send(1, packet(4)) // It is handled in the same call, after the others.
		}
		received = append(received, p.Seq)
	}
	require.True(t, n.deliverOwn(receive))
	require.Equal(t, []uint64{1, 3, 4}, received)
	require.False(t, n.deliverOwn(receive))
}
