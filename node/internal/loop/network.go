package loop

import (
	"slices"

	"paxon/internal/budget"
	"paxon/internal/sending"
	"paxon/omega"
	"paxon/process"
	"paxon/retransmit"
)

// Sender is the methods of link.Links that the network uses.
type Sender interface {
	Send(to process.ID, p retransmit.Packet)
	SendDelayed(to process.ID, p retransmit.Packet)
	FlushInOrder(rank map[process.ID]int)
}

// Network implements process.Net over the links. A packet from a process to itself does not use them, and
// arrives in the same iteration.
type Network struct {
	Links Sender
	// AfterHeartbeat is called after each heartbeat to another process. It may be nil.
	AfterHeartbeat func(to process.ID)

	self    process.ID
	all     []process.ID
	own     []retransmit.Packet // Sent to itself and not yet handled.
	delays  *sending.Delays
	ignored []process.ID
	muted   bool // The gate is closed. Packets to peers are dropped, and its own ones wait.
}

// NewNetwork returns the network of a process among all, which are in ascending order.
func NewNetwork(self process.ID, all []process.ID, links Sender) *Network {
	return &Network{self: self, all: all, Links: links, delays: sending.NewDelays()}
}

// Add adds a process to All.
func (n *Network) Add(p process.ID) {
	if i, found := slices.BinarySearch(n.all, p); !found {
		n.all = slices.Insert(slices.Clone(n.all), i, p)
	}
}

// Heard notes the lag of a packet's sender, and whether it waits for decisions.
func (n *Network) Heard(from process.ID, p retransmit.Packet) { n.delays.Heard(from, p.Body) }

// Self implements process.Net.
func (n *Network) Self() process.ID { return n.self }

// All implements process.Net.
func (n *Network) All() []process.ID { return n.all }

// Send implements process.Net.
func (n *Network) Send(to process.ID, p retransmit.Packet) {
	if n.Ignores(to) || n.muted && to != n.self {
		return
	}
	if to == n.self {
		n.own = append(n.own, p)
		return
	}
	if n.delays.Sent(to, p.Body) {
		n.Links.SendDelayed(to, p)
		return
	}
	_, heartbeat := p.Body.(omega.Heartbeat)
	n.Links.Send(to, p)
	if heartbeat && n.AfterHeartbeat != nil {
		n.AfterHeartbeat(to)
	}
}

// deliverOwn handles all packets from this process to itself, also those that it sends meanwhile. It returns
// false if there were none.
func (n *Network) deliverOwn(receive func(from process.ID, p retransmit.Packet)) bool {
	delivered := 0
	for ; delivered < len(n.own); delivered++ {
		receive(n.self, n.own[delivered])
	}
	n.own = budget.Emptied(n.own)
	return delivered > 0
}

// Ignore ends all exchange with a process, or with all if it is this one. The end of a connection is not
// enough, because packets may wait in the inbox.
func (n *Network) Ignore(p process.ID) { n.ignored = append(n.ignored, p) }

// Ignores reports whether packets to and from a process are dropped.
func (n *Network) Ignores(p process.ID) bool {
	return slices.Contains(n.ignored, p) || slices.Contains(n.ignored, n.self)
}
