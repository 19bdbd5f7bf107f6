package redis

import (
	"net"
	"runtime"
	"sync"
	"sync/atomic"
	"time"
)

func (c *client) borrows() bool { return c.requests.held() > 0 || c.values.held() > 0 }

// Read reads from the connection, for the reader. Before it waits for more bytes, it carries out the
// commands that have arrived, and writes their answers.
func (c *client) Read(p []byte) (int, error) {
	if c.ahead == nil && c.more && len(p) < chunk && len(c.backlog.parts) == 0 {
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
	n := c.backlog.take(p)
	if n == 0 {
		if err := c.makeRoom(); err != nil {
			return 0, err
		}
		n = c.backlog.take(p)
	}
	if n > 0 {
		c.server.giveWay()
		c.more = len(c.backlog.parts) > 0 || n == len(p)
		return n, nil
	}
	if c.backlog.dropped {
		return 0, net.ErrClosed
	}
	if !c.more {
		c.overdue = false
	}
	n, err := c.receive(p)
	c.more = n == len(p) || c.cutShort()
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
	n, err := c.conn.Read(b) // After an error, the next read ends the connection.
	for err == nil && n < len(b) && c.cutShort() {
		var more int
		more, err = c.conn.Read(b[n:])
		n += more
	}
	if n == 0 {
		c.server.buffers.put(b)
		c.more = false
		return
	}
	// A socket holds only a part of a long pipeline, and each end of a run costs a copy of its values.
	c.ahead, c.more = b[:n], n == len(b) || c.cutShort() || c.batch.runs && n >= shortBuffer
	c.pace.Moved(n)
}

// giveWay lets all other goroutines run first. Connections that flood the server queue up here. In the queue
// of Go's scheduler, thousands of them would hold up each short command for seconds.
func (s *Server) giveWay() {
	s.turn <- struct{}{}
	runtime.Gosched()
	<-s.turn
}

// readUntil sets the deadline of reads. It returns false if the connection ends, whose deadline may be lost.
func (c *client) readUntil(deadline time.Time) bool {
	c.timed = !deadline.IsZero()
	return c.socket.SetReadDeadline(deadline) == nil && !c.ends()
}

func (c *client) ends() bool { return c.server.closing.Load() || c.pace.Closed() }

// receive waits for bytes. An idle client without a loan does not lag.
func (c *client) receive(p []byte) (n int, err error) {
	if c.timed && !c.readUntil(time.Time{}) {
		return 0, net.ErrClosed
	}
	if c.in.within || c.in.in.Buffered() > 0 {
		defer c.limit()()
	} else if !c.borrows() {
		c.pace.Reset()
		return c.conn.Read(p)
	}
	c.pace.Begin()
	n, err = c.conn.Read(p)
	c.pace.End(n)
	return n, err
}

// limit applies Config.Unread to one read or write.
func (c *client) limit() (stop func()) {
	most := c.server.config.Unread
	if most == 0 {
		return func() {}
	}
	var over atomic.Bool
	var look func()
	look = func() { // The timer precedes the wait, and a backlog may end the lag during a write.
		if !over.Load() && !c.pace.CloseAt(most/2) {
			time.AfterFunc(most, look)
		}
	}
	timer := time.AfterFunc(most, look)
	return func() {
		over.Store(true)
		timer.Stop()
	}
}

// interrupt closes a client that lags.
func (c *client) interrupt() {
	c.refuse(refusedStalled, nil, "closed a slow client, to free its memory or its connection")
	_ = c.socket.SetDeadline(time.Now()) // The connection may have ended.
}

// flush writes the answers. After a failure nothing more is written.
func (c *client) flush() error {
	if len(c.out) == 0 || c.late.failed != nil {
		return c.late.failed
	}
	if c.pace.Closed() || c.base.Err() != nil {
		_ = c.socket.SetWriteDeadline(time.Now().Add(farewell)) // The write meets the same error.
	}
	_, c.late.failed = c.pace.Write(c, c.out)
	c.out, c.begun = c.out[:0], 0
	if cap(c.out) > shortBuffer {
		c.server.buffers.put(c.out)
		c.out = nil
	}
	return c.late.failed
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
