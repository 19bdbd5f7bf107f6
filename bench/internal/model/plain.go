package model

import (
	"time"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/tob"
)

// Plain makes the machines run a host like that of the paper. An iteration handles one piece of mail, and
// each packet has a write and a read of its own. Nothing is delayed, and the broadcast does not pace itself.
type Plain struct {
	Own   time.Duration // The cost of a packet of a process to itself.
	Calls int           // So many messages of the load are broadcast in one iteration, at most.
	// Launch is a cost for each message that waits at the leader, whenever that begins an instance.
	Launch time.Duration
	// A packet is split into frames of up to Frame bytes, and each has FrameHeader bytes more.
	Frame, FrameHeader int
}

// sendPlainly is Send on a Plain host.
func (m *machine) sendPlainly(plain *Plain, to process.ID, p retransmit.Packet) {
	var l register.Instance
	switch request := p.Body.(type) {
	case register.Read:
		l = request.Instance
	case register.Write:
		l = request.Instance
	}
	if l > m.begun {
		m.begun = l
		m.charge(time.Duration(max(0, m.waiting)) * plain.Launch)
	}
	if to != m.id {
		m.queue(to, p).flush()
		return
	}
	m.post(func() {
		m.charge(plain.Own)
		m.parts.Receive(m.id, p)
	})
}

// postEach makes a piece of mail of each packet that has arrived whole.
func (s *stream) postEach() {
	m := s.to
	for s.hasPacket() {
		next := s.pop()
		bytes := next.end - s.read
		s.read = next.end
		m.post(func() {
			if f, is := next.packet.Body.(tob.Forward); is {
				m.waiting += messagesIn(f.Frames)
			}
			m.call(m.costs.Read, bytes)
			m.receive(s.from.id, next.packet)
		})
	}
}
