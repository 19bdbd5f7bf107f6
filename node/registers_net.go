package node

import (
	"paxon/caspaxos"
	"paxon/node/internal/loop"
	"paxon/process"
	"paxon/retransmit"
)

// registersNet is the network of the parts of CASPaxos.
type registersNet struct {
	*loop.Network
	loop *changes
}

// Send drops a packet for a member without an address: see addUnlisted.
//
// An emptied founder that joins has the epoch of its peers, but no vote. So a process that is outside tells
// the epoch 0, and the peers count it as silent.
func (n registersNet) Send(to process.ID, p retransmit.Packet) {
	if to != n.Self() && n.loop.book[to] == "" {
		return
	}
	_, tellsEpoch := p.Body.(caspaxos.Behind)
	if tellsEpoch && n.loop.parts.Outside() {
		p.Body = caspaxos.Behind{}
	}
	n.Network.Send(to, p)
}

// addUnlisted lets the parts send to the members without an address, which then seem to be down. The first
// configuration has no addresses, and a founder that has set Join may no longer list all founders.
func (r *Registers) addUnlisted(members []process.ID) {
	for _, p := range members {
		if p == r.id || r.loop.book[p] != "" {
			continue
		}
		r.loop.Network.Add(p)
		r.log.WithField("peer", p.String()).Warn(
			"a member without an address seems down: it is a founder, so put its line back into peers")
	}
}
