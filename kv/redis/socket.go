package redis

import (
	"errors"
	"net"
	"os"
	"runtime"
	"sync"
	"time"

	"paxon/internal/ports"
)

// A client has stalled if it moves less than piece bytes in some time. That time is Config.Unread for a
// request. It is grace for a client that holds memory for which others wait. Such a client looks for them
// once a tick.
const (
	piece = 128 << 10
	grace = time.Second
	tick  = grace / 4
)

// pace is how long a connection has waited for its client since the last whole piece.
type pace struct {
	moved  int
	waited time.Duration
}

func (p *pace) add(bytes int, waited time.Duration) {
	if p.moved, p.waited = p.moved+bytes, p.waited+waited; p.moved >= piece {
		*p = pace{}
	}
}

func (c *client) borrows() bool { return c.requests.held() > 0 || c.values.held() > 0 }

// obstructs reports whether the client is too slow for memory that others wait for.
func (c *client) obstructs(p pace) bool {
	return p.waited >= grace &&
		(c.requests.held() > 0 && c.requests.pressed() || c.values.held() > 0 && c.values.pressed())
}

// Read reads from the connection, for the reader. Before it waits for more bytes, it carries out the
// commands that have arrived, and writes their answers.
func (c *client) Read(p []byte) (int, error) {
	if c.ahead == nil && c.more && len(p) < chunk {
		c.readAhead()
	}
	if c.ahead != nil {
		n := copy(p, c.ahead[c.taken:])
		if c.taken += n; c.taken == len(c.ahead) {
			c.server.buffers.put(c.ahead)
			c.ahead, c.taken = nil, 0
		}
		return n, nil
	}
	if err := c.makeRoom(); err != nil {
		return 0, err
	}
	if !c.more {
		c.overdue = false
	}
	c.batch.copies.forget()
	n, err := c.receive(p)
	c.more = n == len(p)
	return n, err
}

// readAhead takes what has arrived into a long buffer, so that a deep pipeline makes few batches. Only a
// short buffer waits for a client.
func (c *client) readAhead() {
	const moment = time.Millisecond
	spared := c.requests.spare(c.requestBytes() + longBuffer - ownRequest)
	if skips := c.in.within && c.in.cost == 0; skips || !c.borrows() {
		c.server.giveWay()
	}
	if !spared || !c.readUntil(time.Now().Add(moment)) {
		return
	}
	b := c.server.buffers.get(longBuffer)[:longBuffer]
	n, _ := c.conn.Read(b) // The next read ends the connection.
	if n == 0 {
		c.server.buffers.put(b)
		return
	}
	c.ahead, c.more = b[:n], n == len(b)
	c.in.pace.add(n, 0)
	c.holding.add(n, 0)
}

// giveWay lets all other goroutines run first. Connections that flood the server queue up here. In the queue
// of Go's scheduler, thousands of them would hold up each short command for seconds.
func (s *Server) giveWay() {
	s.turn <- struct{}{}
	runtime.Gosched()
	<-s.turn
}

// readUntil sets the deadline of reads. It returns false if the server closes, whose deadline may be lost.
func (c *client) readUntil(deadline time.Time) bool {
	c.timed = !deadline.IsZero()
	return c.socket.SetReadDeadline(deadline) == nil && !c.server.closing.Load()
}

// receive waits for bytes. An idle connection waits without a deadline.
func (c *client) receive(p []byte) (int, error) {
	within, borrows := c.in.within || c.in.in.Buffered() > 0, c.borrows()
	if !borrows {
		c.holding = pace{}
	}
	if !within && !borrows {
		if c.timed && !c.readUntil(time.Time{}) {
			return 0, net.ErrClosed
		}
		return c.conn.Read(p)
	}
	for c.in.pace.waited < c.server.config.Unread && !c.obstructs(c.holding) {
		began, wait := time.Now(), c.server.config.Unread-c.in.pace.waited
		if borrows {
			wait = min(wait, tick)
		}
		if !c.readUntil(began.Add(wait)) {
			return 0, net.ErrClosed
		}
		n, err := c.conn.Read(p)
		waited := min(time.Since(began), wait) // The client does not answer for a process that is late.
		if c.holding.add(n, waited); within {
			c.in.pace.add(n, waited)
		}
		if n > 0 || !errors.Is(err, os.ErrDeadlineExceeded) {
			return n, err
		}
	}
	c.refuse(refusedStalled, nil, "closed a connection that has stalled in a request or a transaction")
	return 0, errStalled
}

// flush writes the answers. After a failure nothing more is written.
func (c *client) flush() error {
	if len(c.out) == 0 || c.late.failed != nil {
		return c.late.failed
	}
	// The kernel may take many short answers, because some clients read only after their last request.
	if len(c.out) > longBuffer {
		ports.LimitUnsent(c.socket, longBuffer)
		defer ports.LimitUnsent(c.socket, 0)
	}
	now := time.Now()
	c.writing = writing{until: now.Add(c.server.config.Unread)}
	err := c.writeFrom(now)
	if err == nil {
		_, err = c.conn.Write(c.out)
	}
	c.out, c.begun, c.writing.until = c.out[:0], 0, time.Time{}
	if cap(c.out) > shortBuffer {
		c.server.buffers.put(c.out)
		c.out = nil
	}
	c.late.failed = err
	return err
}

// writing is the state of a flush.
type writing struct {
	until time.Time // Zero outside of a flush.
	pace  pace
}

// writeFrom sets the deadline for the next part of a flush.
func (c *client) writeFrom(now time.Time) error {
	if c.borrows() && c.writing.until.Sub(now) > tick {
		return c.socket.SetWriteDeadline(now.Add(tick))
	}
	return c.socket.SetWriteDeadline(c.writing.until)
}

// wire is a socket whose writes go on after a tick. It lies below TLS, which cannot go on after a deadline.
type wire struct {
	net.Conn
	c *client
}

func (w wire) Write(p []byte) (written int, _ error) {
	for c := w.c; ; {
		n, err := w.Conn.Write(p[written:])
		written += n
		if err == nil || !errors.Is(err, os.ErrDeadlineExceeded) || c.writing.until.IsZero() {
			c.writing.pace.add(n, 0)
			return written, err
		}
		c.writing.pace.add(n, tick)
		now := time.Now()
		if !now.Before(c.writing.until) || c.obstructs(c.writing.pace) {
			c.refuse(refusedStalled, nil, "closed a connection that does not read its answers")
			return written, err
		}
		if c.writeFrom(now) != nil || c.base.Err() != nil {
			return written, err
		}
	}
}

// The sizes of buffers. A connection keeps a short one for requests, and one for answers.
const (
	shortBuffer = 4 << 10
	longBuffer  = 128 << 10
)

// buffers are those of ownAnswer and longBuffer bytes that no connection uses.
type buffers struct{ middle, long sync.Pool }

// get returns an empty buffer.
func (b *buffers) get(size int) []byte {
	switch size {
	case ownAnswer:
		if kept, is := b.middle.Get().(*[ownAnswer]byte); is {
			return kept[:0]
		}
	case longBuffer:
		if kept, is := b.long.Get().(*[longBuffer]byte); is {
			return kept[:0]
		}
	}
	return make([]byte, 0, size)
}

func (b *buffers) put(buffer []byte) {
	switch cap(buffer) {
	case ownAnswer:
		b.middle.Put((*[ownAnswer]byte)(buffer[:ownAnswer]))
	case longBuffer:
		b.long.Put((*[longBuffer]byte)(buffer[:longBuffer]))
	}
}
