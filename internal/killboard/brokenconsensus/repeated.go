package brokenconsensus

import (
	"paxon/consensus"
	"paxon/consensus/consensustest"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
)

// soundFast is sound fast consensus. It is for registers that are broken.
func soundFast(_ seasons.Host, registers register.Array, c register.Config) consensus.Array {
	return fast(registers, c)
}

// permittedAnew are registers whose copies decide again about permission when a WRITE is repeated (trap
// 13: the answer to a repeated WRITE; docs/traps.md). They then ignore that the instance holds a value,
// because it is the one of this WRITE. So the second answer may give a permission that was refused in
// the first, because another round had written.
func permittedAnew(
	h seasons.Host, net retransmit.Net[register.Message], c register.Config,
) register.Array {
	a := &anew{
		last: map[register.Instance]register.Round{}, repeated: map[register.Instance]bool{},
		touched: map[register.Instance]bool{}, window: register.Instance(c.Window),
	}
	a.Array = consensustest.Ours()(h, anewNet{net, a}, c)
	return a
}

type anew struct {
	register.Array
	last     map[register.Instance]register.Round // The round of the last WRITE received.
	repeated map[register.Instance]bool           // The last WRITE was a repeated one.
	touched  map[register.Instance]bool           // The instances that were read or written here.
	window   register.Instance
}

func (a *anew) Receive(from process.ID, m register.Message) bool {
	switch m := m.(type) {
	case register.Read:
		a.touched[m.Instance] = true
	case register.Write:
		a.touched[m.Instance] = true
		a.repeated[m.Instance] = a.last[m.Instance] == m.Round
		a.last[m.Instance] = m.Round
	}
	return a.Array.Receive(from, m)
}

type anewNet struct {
	retransmit.Net[register.Message]
	copies *anew
}

func (n anewNet) SSend(to process.ID, m register.Message) retransmit.Ticket {
	ack, is := m.(register.AckWrite)
	if is && n.copies.repeated[ack.Instance] && n.copies.last[ack.Instance] == ack.Round {
		ack.Permitted = !n.copies.touched[ack.Instance+n.copies.window]
		return n.Net.SSend(to, ack)
	}
	return n.Net.SSend(to, m)
}
