package model

import (
	"time"

	"paxon/internal/sending"
	"paxon/process"
	"paxon/retransmit"
)

// stream is one direction of a connection. It counts bytes from its beginning, and a packet is through a
// stage once the count of that stage has reached its end.
type stream struct {
	from, to  *machine
	delay     time.Duration
	packets   []framed // Sent, and not read yet.
	unflushed bool     // The machine will flush it in this iteration.

	queued   int // By the sender.
	flushed  int // Of these, the sender has begun to write so many,
	written  int // and has written so many.
	passed   int // Through both links.
	arrived  int
	read     int
	moving   bool          // A piece is on the links.
	nextTell time.Duration // From then on, the receiver hears again of the packet that is incomplete.
}

type framed struct {
	packet retransmit.Packet
	end    int
}

// A record of TLS 1.3 carries up to 16 KiB, and adds 22 bytes.
const tlsRecord, tlsOverhead = 16 << 10, 22

// connect makes the streams to all processes.
func (m *machine) connect() {
	for _, to := range m.cluster.machines {
		m.streams = append(m.streams, &stream{from: m, to: to, delay: m.cluster.config.way(m.id, to.id)})
	}
}

// Self implements process.Net.
func (m *machine) Self() process.ID { return m.id }

// All implements process.Net.
func (m *machine) All() []process.ID { return m.world.All() }

// Send implements process.Net.
func (m *machine) Send(to process.ID, p retransmit.Packet) {
	if plain := m.cluster.config.Plain; plain != nil {
		m.sendPlainly(plain, to, p)
		return
	}
	if to == m.id {
		m.own = append(m.own, p)
		return
	}
	if m.streams[to-1].to.dead { // Without a connection, no bytes leave.
		return
	}
	s := m.queue(to, p)
	if s.queued-s.flushed >= sending.FlushBytes {
		s.flush()
	}
	switch delayed := m.delays.Sent(to, p.Body); {
	case !delayed && !s.unflushed:
		s.unflushed = true
		m.unflushed = append(m.unflushed, s)
	case delayed && m.stopDelay == nil:
		m.stopDelay = m.After(m.spent+sending.MaxDelay, m.flushDelayed)
	}
}

// queue encodes a packet for another process.
func (m *machine) queue(to process.ID, p retransmit.Packet) *stream {
	s := m.streams[to-1]
	s.queued += sending.FrameHeader + m.cluster.size(m.cluster.packets, p)
	s.packets = append(s.packets, framed{p, s.queued})
	m.used.PacketsSent++
	m.charge(m.costs.Packet)
	return s
}

func (m *machine) flushDelayed() {
	m.stopDelay = nil
	for _, s := range m.streams {
		s.flush()
	}
}

// waits reports whether bytes are queued that the sender has not begun to write.
func (s *stream) waits() bool { return s.queued > s.flushed }

// call charges a write to a socket, or a read from one.
func (m *machine) call(cost time.Duration, bytes int) {
	perMB := m.costs.PacketMB
	if m.cluster.config.TLS {
		perMB += m.costs.TLSMB
	}
	m.charge(cost + forBytes(perMB, bytes))
}

// flush writes all that is queued, once the processor has done the work before it.
func (s *stream) flush() {
	m, bytes := s.from, s.queued-s.flushed
	if bytes == 0 {
		return
	}
	m.call(m.costs.Write, bytes)
	if m.cluster.config.TLS {
		s.wrap(bytes, tlsRecord, tlsOverhead)
	}
	if plain := m.cluster.config.Plain; plain != nil {
		s.wrap(bytes, plain.Frame, plain.FrameHeader)
	}
	end := s.queued
	s.flushed = end
	m.world.At(m.spent, func() {
		s.written = end
		s.move()
	})
}

// wrap adds a header for each piece of a write.
func (s *stream) wrap(bytes, piece, header int) {
	s.queued += (bytes + piece - 1) / piece * header
	s.packets[len(s.packets)-1].end = s.queued
}

// move gives the next piece a turn on both links, unless one has its turn.
func (s *stream) move() {
	m, piece := s.from, s.written-s.passed
	rate := m.cluster.config.Bandwidth
	if rate == 0 {
		s.pass(piece)
		return
	}
	if piece == 0 || s.moving {
		return
	}
	piece = min(piece, rate.Piece())
	s.moving = true
	now, takes := m.Now(), rate.Time(piece)
	m.world.At(max(m.uplink.book(now, takes), s.to.downlink.book(now, takes))-now, func() {
		s.pass(piece)
		s.moving = false
		s.move()
	})
}

// pass lets bytes that are through the links travel to the receiver.
func (s *stream) pass(bytes int) {
	s.passed += bytes
	s.from.used.BytesSent += int64(bytes)
	s.to.used.BytesReceived += int64(bytes)
	s.from.world.At(s.delay, func() {
		idle := s.arrived == s.read
		if s.arrived += bytes; s.to.cluster.config.Plain != nil {
			s.postEach()
		} else if idle {
			s.to.post(s.take)
		}
	})
}

// take reads all that has arrived.
func (s *stream) take() {
	m, whole := s.to, false
	m.call(m.costs.Read, s.arrived-s.read)
	for s.read = s.arrived; s.hasPacket(); {
		next := s.pop()
		s.nextTell, whole = 0, next.end == s.read
		m.receive(s.from.id, next.packet)
	}
	if !whole && m.Now() >= s.nextTell {
		s.nextTell = m.Now() + sending.ArrivingEvery
		m.parts.Arriving(s.from.id)
	}
}

// hasPacket reports whether the next packet has arrived whole.
func (s *stream) hasPacket() bool { return len(s.packets) > 0 && s.packets[0].end <= s.arrived }

func (s *stream) pop() framed {
	next := s.packets[0]
	s.packets[0] = framed{}
	s.packets = s.packets[1:]
	return next
}
