package link

import (
	"sync/atomic"
	"time"

	"paxon/process"
)

// Stats describes the links. Counts begin with Listen.
type Stats struct {
	Peers map[process.ID]PeerStats
	// Strangers counts the accepted connections that were closed without a valid greeting. It may have come
	// too late or not at all, or there were too many such connections.
	Strangers uint64
	// Refused counts the greetings of processes that this one has refused. It includes the accepted
	// connections on which either side has rejected the other one's certificate, and the refusals of this
	// process for its directory or its removal.
	Refused uint64
	// Refusal is the reason for the last of these, empty if there was none.
	Refusal string
}

// PeerStats describes the link with one peer. Bytes include the headers of frames, and all that the
// streams with the peer have carried. A stream has no packets.
type PeerStats struct {
	// Connected says whether packets for this peer go out now.
	Connected bool
	// Left says that the peer has left the cluster: see Links.StopDialing.
	Left bool
	// Answered is the address at which the peer has answered, while the connection made there lasts.
	Answered string
	// Problem is why the last attempt to connect failed, or its connection ended. It is empty while
	// connected, and before the first attempt has ended.
	Problem string
	// Version is the peer's Config.Version at its last greeting. It is empty before the first one, and for
	// builds that tell none.
	Version string
	// Go is the version of Go that has built the peer, such as "go1.27.5". It is empty in the same cases.
	Go string
	// Clock was the peer's time of day at that greeting, or is zero likewise. Greeted was that of this
	// process, with a monotonic reading.
	Clock, Greeted time.Time
	// Connects counts the connections that carried packets: the first one and the reconnects.
	Connects uint64
	// PacketsSent and BytesSent were written to a connection.
	PacketsSent, BytesSent uint64
	// PacketsReceived and BytesReceived were passed to Receive.
	PacketsReceived, BytesReceived uint64
	// Dropped counts the packets that were not written, or not completely before the connection broke.
	Dropped uint64
	// Unknown counts the packets that were dropped because their receiver's build lacks their type of
	// message. These are not in Dropped.
	Unknown uint64
	// Broken counts the connections with this peer that were closed because of invalid data.
	Broken uint64
}

type counters struct {
	connects                       atomic.Uint64
	packetsSent, bytesSent         atomic.Uint64
	packetsReceived, bytesReceived atomic.Uint64
	dropped, unknown, broken       atomic.Uint64
}

// Stats returns the present state. It is safe for concurrent use.
func (l *Links) Stats() Stats {
	s := Stats{
		Peers:     map[process.ID]PeerStats{},
		Strangers: l.strangers.Load(),
		Refused:   l.refused.Load(),
	}
	if last := l.refusal.Load(); last != nil {
		s.Refusal = *last
	}
	for id, known := range *l.peers.Load() {
		p := known.outgoing
		connected, problem := p.state()
		var told abilities
		if last := known.last.Load(); last != nil {
			told = last.abilities
		}
		var clock time.Time
		if told.Clock != 0 {
			clock = time.UnixMilli(told.Clock)
		}
		s.Peers[id] = PeerStats{
			Connected:       connected,
			Left:            p.passive.Load(),
			Answered:        p.answering(),
			Problem:         problem,
			Version:         told.Version,
			Go:              told.Go,
			Clock:           clock,
			Greeted:         told.greeted,
			Connects:        p.counters.connects.Load(),
			PacketsSent:     p.counters.packetsSent.Load(),
			BytesSent:       p.counters.bytesSent.Load(),
			PacketsReceived: p.counters.packetsReceived.Load(),
			BytesReceived:   p.counters.bytesReceived.Load(),
			Dropped:         p.counters.dropped.Load(),
			Unknown:         p.counters.unknown.Load(),
			Broken:          p.counters.broken.Load(),
		}
	}
	return s
}
