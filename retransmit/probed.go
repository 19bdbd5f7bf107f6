package retransmit

import (
	"math"

	"paxon/process"
)

const (
	// probeMark is the Packet.Ack of a probe or an echo that passes a module by.
	probeMark = math.MaxUint64
	// mostMarks bounds the messages whose last copy is remembered. Forgetting one costs a repetition.
	mostMarks = 1 << 14
)

// WithPipes builds a module. If that is not Piped, it gets pipes below it: its links lose a message that is
// held, or whose earlier copy is still on its way. A module must bear any loss, so it need not know of them.
// Without pipes, repetitions can fill a thin link for ever.
func WithPipes(
	build func(process.Net[Packet]) Module,
	net process.Net[Packet], clock process.Clock, i process.Incarnation,
) Module {
	below := &pipes{Net: net, incarnation: i}
	m := build(below)
	if m.Piped() {
		return m
	}
	below.probes, below.marks = New(marking{net}, clock, i, Config{}), map[Ticket]uint64{}
	below.probes.Deliver(nil, func(process.ID) {})
	return probed{m, below.probes}
}

// pipes are the links below a module.
type pipes struct {
	process.Net[Packet]
	incarnation process.Incarnation
	probes      *Links            // They never get a message. Nil below a module that is Piped.
	marks       map[Ticket]uint64 // Of the last copy of each message.
}

func (n *pipes) Send(to process.ID, p Packet) {
	p.From = n.incarnation // The quorums of a variant without stable storage depend on it.
	if n.probes == nil || p.Body == nil || p.Seq == 0 || n.admits(Ticket{to, p.Seq}, p.Body) {
		n.Net.Send(to, p)
	}
}

func (n *pipes) admits(t Ticket, m process.Message) bool {
	pipe := n.probes.Pipe(t.to)
	if pipe == nil {
		return true
	}
	if holds := pipe.probing.holds; holds != nil && holds(m) || !pipe.Passed(n.marks[t]) {
		return false
	}
	if len(n.marks) == mostMarks {
		clear(n.marks)
	}
	n.marks[t] = pipe.Mark()
	return true
}

// probed is a module with the probes of its pipes.
type probed struct {
	Module
	probes *Links
}

func (m probed) Order(ordered func(process.ID) bool) {
	m.probes.Order(ordered)
	m.Module.Order(ordered)
}

func (m probed) Pipe(to process.ID) *Pipe { return m.probes.Pipe(to) }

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
