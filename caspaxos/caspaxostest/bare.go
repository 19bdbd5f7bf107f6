package caspaxostest

import (
	"paxon/caspaxos"
	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
)

// Bare is Built for a host that does the work of package retransmit itself, as an exhaustive search does. A
// packet is only a message, or Restarted. An empty packet does nothing.
func Bare(v seasons.Variant) Factory {
	return func(h seasons.Host, o caspaxos.Options, s caspaxos.Setting) Part {
		nothing := func(process.ID) int { return 0 }
		return bare{caspaxos.Over(v, h, bareNet{h.Net}, nothing, o.Limits, s), map[once]bool{}}
	}
}

// Restarted tells a Part of Bare that the sender runs as a new incarnation.
type Restarted struct{}

// Inside is the CASPaxos inside a Part of Built or Bare, nil for any other Part.
func Inside(p Part) *caspaxos.CASPaxos {
	switch p := p.(type) {
	case *caspaxos.Process:
		return p.CASPaxos
	case bare:
		return p.CASPaxos
	}
	return nil
}

type bare struct {
	*caspaxos.CASPaxos
	took map[once]bool
}

// once names a message that must be received once only, because a second time would count twice. Package
// retransmit ensures that for real processes. All other messages may be received any number of times.
type once struct {
	from   process.ID
	number uint64
}

func (b bare) Receive(from process.ID, packet retransmit.Packet) {
	var number uint64
	switch m := packet.Body.(type) {
	case nil:
		return
	case Restarted:
		b.Restarted(from)
		return
	case caspaxos.Advance:
		number = m.Number
	case caspaxos.Pull:
		number = m.Number
	case caspaxos.Differ:
		number = m.Number
	case caspaxos.Fetch:
		number = m.Number
	}
	o := once{from, number}
	if b.took[o] {
		return
	}
	m := packet.Body.(caspaxos.Message) //nolint:forcetypeassert // Of bareNet.
	if b.CASPaxos.Receive(from, m) && number > 0 {
		b.took[o] = true
	}
}

func (bare) Turn() {}

// bareNet is links over those of a host that makes them reliable.
type bareNet struct{ process.Net[retransmit.Packet] }

func (n bareNet) Send(to process.ID, m caspaxos.Message) {
	n.Net.Send(to, retransmit.Packet{Body: m})
}

func (n bareNet) SSend(to process.ID, m caspaxos.Message) retransmit.Ticket {
	n.Send(to, m)
	return retransmit.Ticket{}
}

func (bareNet) Cancel(retransmit.Ticket)     {}
func (bareNet) Waits(retransmit.Ticket) bool { return false }
