package link

import (
	"errors"
	"net"
	"os"
	"slices"
	"syscall"
	"time"

	"github.com/sirupsen/logrus"

	"paxon/internal/sending"
	"paxon/internal/wait"
	"paxon/retransmit"
)

// writeAtOnce is the most bytes that one call of the writer goroutine writes.
const writeAtOnce = 1 << 20

// encryptInline is the most bytes that the event loop encrypts for one write, which takes some 20 µs. The
// writer goroutine encrypts more, encryptAtOnce at a time.
const (
	encryptInline = 64 << 10
	encryptAtOnce = 256 << 10
)

// send queues a packet, or drops it. The error says that the packet can never be sent.
func (p *outgoing) send(packet retransmit.Packet) error {
	limits := p.links.config.Limits
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.write == disconnected {
		p.counters.dropped.Add(1)
		return nil
	}
	if len(p.lacks) > 0 {
		if tag, _ := p.links.config.Codec.Tag(packet.Body); slices.Contains(p.lacks, tag) {
			p.counters.unknown.Add(1)
			return nil
		}
	}
	full, err := p.queued.add(p.links.config.Codec, packet, limits.MaxFrame,
		limits.OutBytes-p.queued.size-p.writing.size)
	if full {
		p.counters.dropped.Add(1)
	}
	if p.queued.size >= sending.FlushBytes {
		p.writeQueued()
	}
	return err
}

// flush writes what the socket takes, and leaves the rest to the writer goroutine.
func (p *outgoing) flush() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.writeQueued()
}

// writeQueued is flush, with the lock held.
func (p *outgoing) writeQueued() {
	if p.write != inline || !p.beginWrite() {
		return
	}
	if p.raw != nil && (p.secure == nil || p.encrypt()) { // The writer goroutine meets any error again.
		if err := p.raw.Write(p.writeSome); err == nil && len(p.unwritten) == 0 {
			p.endWrite()
			return
		}
	}
	p.write = handedOver
	wait.Wake(p.wake)
}

// encrypt replaces the frames that are being written by their ciphertext, unless they are too many bytes.
func (p *outgoing) encrypt() bool {
	if p.writing.size > encryptInline {
		return false
	}
	encrypted, err := p.secure.Seal(p.unwritten)
	if err != nil {
		return false
	}
	clear(p.iovecs)
	p.iovecs = append(p.iovecs[:0], encrypted)
	p.unwritten, p.encrypted = p.iovecs, true
	return true
}

// beginWrite makes the queued frames those that are being written. It returns false if there are none.
func (p *outgoing) beginWrite() bool {
	if p.queued.packets == 0 {
		return false
	}
	p.queued, p.writing = p.writing, p.queued
	p.iovecs = p.writing.iovecs(p.iovecs[:0])
	p.unwritten, p.encrypted = p.iovecs, false
	return true
}

// endWrite counts the frames that were being written, and empties their buffer.
func (p *outgoing) endWrite() {
	p.counters.packetsSent.Add(uint64(p.writing.packets))
	p.counters.bytesSent.Add(uint64(p.writing.size))
	p.writing.empty()
}

// exchange sends and receives packets on a connection until it breaks or the links close.
func (p *outgoing) exchange(conn net.Conn, who acquaintance) error {
	secure, _ := conn.(SecureConn)
	var raw syscall.RawConn
	if c, ok := below(conn).(syscall.Conn); ok {
		var err error
		if raw, err = c.SyscallConn(); err != nil {
			return err
		}
	}
	p.mu.Lock()
	p.write, p.conn, p.raw, p.incarnation = inline, conn, raw, who.Incarnation
	p.secure, p.lacks = secure, p.links.lacking(who.abilities)
	p.mu.Unlock()
	gone := make(chan struct{})
	p.links.goroutines.Go(func() {
		defer close(gone)
		p.links.parted(p.id, p.links.read(conn, p.id))
	})
	if tcp := tcpOf(conn); tcp != nil {
		p.links.goroutines.Go(func() { p.watch(tcp, gone) })
	}
	p.counters.connects.Add(1)
	p.links.config.Log.WithFields(logrus.Fields{
		"peer": p.id.String(), "address": p.at(), "incarnation": uint64(who.Incarnation),
		"version": who.Version, "tls": secure != nil,
	}).Info("connected")
	p.links.config.Connected(p.id)

	err := p.writer(conn, gone)

	closeConn(conn)
	<-gone
	p.mu.Lock()
	p.counters.dropped.Add(uint64(p.queued.packets + p.writing.packets))
	p.write, p.conn, p.raw, p.secure = disconnected, nil, nil, nil
	p.queued, p.writing, p.unwritten = queue{}, queue{}, nil
	p.mu.Unlock()
	if lost := p.links.config.Lost; lost != nil && p.links.ctx.Err() == nil {
		lost(p.id)
	}
	return err
}

// writer writes what the event loop hands over, until the connection breaks or its reader has gone.
func (p *outgoing) writer(conn net.Conn, gone <-chan struct{}) error {
	for {
		select {
		case <-p.wake:
		case <-gone:
			return errClosedByPeer
		}
		for rest := p.takeOver(); len(rest) > 0; rest = p.wrote() {
			if err := p.writeAll(conn, rest); err != nil {
				return err
			}
		}
		if err := conn.SetWriteDeadline(time.Time{}); err != nil {
			return err // The event loop never blocks, and must not meet a deadline.
		}
	}
}

// takeOver returns what was handed over: nothing if the signal was meant for an earlier connection.
func (p *outgoing) takeOver() [][]byte {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.write != handedOver {
		return nil
	}
	return p.unwritten
}

// wrote is called when the writer goroutine has written everything. It returns what was queued meanwhile. If
// that is nothing, the event loop writes again.
func (p *outgoing) wrote() [][]byte {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.endWrite()
	if p.beginWrite() {
		return p.unwritten
	}
	p.write = inline
	return nil
}

// writeAll writes all bytes, at most writeAtOnce in a call. It reads secure and encrypted without the lock,
// because no other goroutine changes them while the write is handed over.
func (p *outgoing) writeAll(conn net.Conn, iovecs [][]byte) error {
	most, encrypts := writeAtOnce, p.secure != nil && !p.encrypted
	if encrypts {
		most = encryptAtOnce
	}
	for len(iovecs) > 0 {
		var together net.Buffers
		for size := 0; size < most && len(iovecs) > 0; {
			piece := iovecs[0][:min(len(iovecs[0]), most-size)]
			together = append(together, piece)
			size += len(piece)
			iovecs = after(iovecs, len(piece))
		}
		if encrypts {
			encrypted, err := p.secure.Seal(together)
			if err != nil {
				return err
			}
			together = append(together[:0], encrypted)
		}
		for len(together) > 0 { // A thin link may need longer than WriteTimeout, and still make progress.
			if err := conn.SetWriteDeadline(time.Now().Add(p.links.config.WriteTimeout)); err != nil {
				return err
			}
			n, err := together.WriteTo(below(conn))
			if err != nil && (n == 0 || !errors.Is(err, os.ErrDeadlineExceeded)) {
				return err
			}
		}
	}
	return nil
}
