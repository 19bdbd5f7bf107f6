package retransmit

import (
	"math"

	"paxon/process"
)

// probeMark is the Packet.Ack of a probe or an echo that passes a module by.
const probeMark = math.MaxUint64

// Probed gives a module that is not Piped the probes that a catch-up needs. Without them, repeated UPDATEs
// can fill a thin link for ever. The module's own messages are neither held nor probed.
func Probed(m Module, net process.Net[Packet], clock process.Clock, i process.Incarnation, c Config) Module {
	if m.Piped() {
		return m
	}
	probes := New(marking{net}, clock, i, c)
	probes.Deliver(nil, func(process.ID) {})
	return probed{m, probes}
}

type probed struct {
	Module
	probes *Links // They never get a message.
}

func (m probed) Order(ordered func(process.ID) bool) { m.probes.Order(ordered) }
func (m probed) Pipe(to process.ID) *Pipe            { return m.probes.Pipe(to) }

func (m probed) Receive(from process.ID, p Packet) {
	if p.Body == nil && p.Ack == probeMark {
		p.Ack = 0
		m.probes.Receive(from, p)
	} else {
		m.Module.Receive(from, p)
	}
}

type marking struct{ process.Net[Packet] }

func (n marking) Send(to process.ID, p Packet) {
	p.Ack = probeMark
	n.Net.Send(to, p)
}
