package sim

import (
	"fmt"
	"slices"

	"paxon/process"
	"paxon/tob"
)

// peers are the processes that a host has links to, in a run with edits. As on a real host, those are the
// processes of its configuration file, of the configurations that it has delivered, and those that have
// connected to it. A send to any other process panics in package retransmit.
type peers struct {
	file   []process.ID // The processes of the cluster at the first start of the host.
	linked []process.ID // Of the present incarnation, in ascending order.
}

// link gives a new incarnation its first links, and more with each configuration.
func (e *editing) link(h *Host, c *tob.Configurations) {
	if h.peers == nil {
		h.peers = &peers{file: append(slices.Clone(e.chain.latest().Processes()), h.id)}
	}
	h.peers.linked = nil
	h.peers.meet(h.peers.file...)
	h.peers.meet(c.Latest().Processes()...)
	c.Subscribe(func() { h.peers.meet(c.Latest().Processes()...) })
}

// meet adds links. It does nothing for nil.
func (p *peers) meet(some ...process.ID) {
	if p == nil {
		return
	}
	for _, q := range some {
		if i, known := slices.BinarySearch(p.linked, q); !known {
			p.linked = slices.Insert(slices.Clone(p.linked), i, q)
		}
	}
}

// askAboutNewcomer gives the quorum rule a membership with a newcomer, if the variant would accept that edit.
// So a rule that knows only the founders fails even with a Config without edits.
func (m *Monitor) askAboutNewcomer() {
	n := len(m.world.all)
	members := append(slices.Clone(m.world.all[:n-1]), process.ID(n+1))
	if m.plan.quorums == nil || m.plan.fits(tob.Configuration{Members: members}) != nil {
		return
	}
	if v, _ := Guard(func() { m.plan.quorums.Both(members, members) }); v != nil && m.last == nil {
		v.Detail = fmt.Sprintf("the quorum rule panics for the members %v: %s; expected a rule for any "+
			"members, or a season that is not Editable", members, v.Detail)
		m.violate(*v)
	}
}
