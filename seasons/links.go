package seasons

import (
	"paxon/process"
	"paxon/retransmit"
)

// links makes Paxon's own module of retransmission.
func links(h Host, c retransmit.Config) retransmit.Module {
	return retransmit.New(h.Net, h.Clock, h.Incarnation, c)
}

// BuildLinks makes the module of Variant.Retransmit, for hosts that build the other parts themselves.
func (v Variant) BuildLinks(h Host, c retransmit.Config) retransmit.Module {
	if v.Retransmit == nil {
		v.Retransmit = links
	}
	m := retransmit.WithPipes(func(below process.Net[retransmit.Packet]) retransmit.Module {
		offer := h
		offer.Net = below
		return v.Retransmit(offer, c)
	}, h.Net, h.Clock, h.Incarnation)
	m.Order(h.Ordered)
	return m
}

// incarnations has the last one that a packet has come from, by process.ID.
type incarnations []process.Incarnation

func (all *incarnations) note(p process.ID, i process.Incarnation) {
	for len(*all) <= int(p) {
		*all = append(*all, 0)
	}
	(*all)[p] = max((*all)[p], i)
}

// of is Host.Heard.
func (all *incarnations) of(p process.ID) process.Incarnation {
	if int(p) >= len(*all) {
		return 0
	}
	return (*all)[p]
}
