package changes

import (
	"paxon/caspaxos"
	"paxon/process"
	"paxon/retransmit"
)

// Package retransmit drops a message that its sender has cancelled, once a later packet has told it so by
// Packet.Base. CASPaxos does not rely on that, and the paper's network has no such rule. So an overtaken
// message arrives here all the same, as a plain one. The Base travels inside the body, where the simulator
// does not take it for a reason to call a message ignored.

// net is the network of an actor. It has a function and not the actor, because the page lists all fields that
// the parts can reach.
type net struct {
	process.Net[retransmit.Packet]
	show func(p parcel) process.Message
}

// Send is process.Net.
func (n net) Send(to process.ID, packet retransmit.Packet) {
	m, hasMessage := packet.Body.(caspaxos.Message)
	if hasMessage {
		packet.Body = n.show(parcel{m, packet.Base})
	}
	if to != n.Self() {
		packet.Base = 0
	}
	n.Net.Send(to, packet)
}

// parcel is a message with the Base of its packet.
type parcel struct {
	message caspaxos.Message
	base    uint64
}

func (p parcel) unpacked() parcel { return p }

// sender is an incarnation of another process.
type sender struct {
	process     process.ID
	incarnation process.Incarnation
}

// inbox is what has come from a sender.
type inbox struct {
	base uint64          // The highest one.
	had  map[uint64]bool // By Packet.Seq.
}

// Receive is sim.Actor.
func (a *actor) Receive(from process.ID, packet retransmit.Packet) {
	body, hasMessage := packet.Body.(interface{ unpacked() parcel })
	if hasMessage {
		p := body.unpacked()
		packet.Body, packet.Base = p.message, p.base
	}
	if hasMessage && from != a.self && a.inbox(sender{from, packet.From}).overtaken(packet) {
		packet.Seq = 0
	}
	_, a.fetching = packet.Body.(caspaxos.Page)
	a.Part.Receive(from, packet)
	a.fetching = false
}

func (a *actor) inbox(s sender) *inbox {
	if a.inboxes[s] == nil {
		a.inboxes[s] = &inbox{had: map[uint64]bool{}}
	}
	return a.inboxes[s]
}

// overtaken notes a packet, and says whether the links would drop it although it is new.
func (i *inbox) overtaken(packet retransmit.Packet) bool {
	isNew := !i.had[packet.Seq]
	i.had[packet.Seq] = true
	i.base = max(i.base, packet.Base)
	return isNew && packet.Seq < i.base
}
