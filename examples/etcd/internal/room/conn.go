package room

import (
	"bufio"
	"context"
	"io"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"paxon/internal/budget"
)

// conn is a connection inside its TLS. gRPC reads it without a buffer, so conn is never ahead of gRPC.
type conn struct {
	net.Conn
	raw       net.Conn
	room      *Room
	reader    *bufio.Reader
	largest   int          // gRPC refuses a longer request by itself.
	idleSince atomic.Int64 // In Unix nanoseconds. It is 0 while there are calls.
	lag       atomic.Int64 // At the last look.
	writes    budget.Pace
	open      context.Context
	end       func()

	in, out  frames // Each belongs to one goroutine of gRPC.
	newest   uint32 // The stream of the last HEADERS that was read.
	refusing *Call  // The next frame waits for the end of this call.

	mu      sync.Mutex
	calls   map[uint32]*Call
	held    account
	lacks   account // How often each pool has refused since the last look.
	reserve pool
}

// address leads from the peer of a call to its connection.
type address struct {
	net.Addr
	conn *conn
}

func (c *conn) LocalAddr() net.Addr { return address{c.Conn.LocalAddr(), c} }

func (c *conn) pool(i int) *pool {
	if i == own {
		return &c.reserve
	}
	return &c.room.pools[i]
}

func (c *conn) Read(b []byte) (int, error) {
	if call := c.refusing; call != nil && c.in.got == 0 {
		// gRPC buffers the rest of a refused request until its call has ended. No pool counts those bytes.
		await(c.open, waitTime, func() bool { return call.locked(func() bool { return call.closed }) })
		c.refusing = nil
	}
	n, err := io.ReadAtLeast(c.reader, b, min(len(b), prefixBytes)) // gRPC needs all of b anyway.
	c.mu.Lock()
	c.in.follow(b[:n], c.arrive, func() {
		switch c.in.kind() {
		case frameHeaders:
			c.newest = c.in.stream()
		case frameData:
			if call := c.calls[c.in.stream()]; call != nil && c.in.has(flagEnd) {
				call.noteJudged()
			}
		case frameReset:
			c.close(c.in.stream())
		}
	})
	c.mu.Unlock()
	return n, err
}

func (c *conn) Write(b []byte) (int, error) {
	n, err := c.writes.Write(c.Conn, b)
	c.writes.Reset()
	c.mu.Lock()
	c.out.follow(b[:n], func(data []byte) {
		if call := c.calls[c.out.stream()]; call != nil {
			call.wrote(len(data))
		}
	}, func() {
		if c.out.kind() == frameReset || c.out.kind() == frameHeaders && c.out.has(flagEnd) {
			c.close(c.out.stream())
		}
	})
	c.mu.Unlock()
	if err != nil {
		c.drop()
	}
	return n, err
}

// arrive accounts for data of requests, before gRPC sees it. A request takes its memory once its length is
// known. So a request that has begun can arrive whole.
func (c *conn) arrive(data []byte) {
	call := c.calls[c.in.stream()]
	if call == nil {
		return
	}
	for b := data; len(b) > 0 && !call.refused; {
		n, announced, whole := call.request.next(b)
		if announced && !c.announce(call) {
			call.refuse(b[:n])
			c.refusing = call
		}
		if announced {
			call.noteJudged()
		}
		b, call.requested = b[n:], call.requested || whole
	}
	call.settle(len(data))
}

// announce takes the memory of a request: it is there twice while it is decoded, and again with its command.
// A wait holds up the whole connection, so only a call that is alone there waits.
func (c *conn) announce(call *Call) bool {
	cost := messageBytes
	if call.request.left <= c.largest {
		cost += 2 * call.request.left
	}
	var fits bool
	if cost <= freeBytes && len(call.received) < 4 { // The unread responses of a stream do not refuse it.
		fits = call.change(&call.messages, cost, short, long)
	} else {
		fits = call.take(cost)
	}
	if !fits && len(c.calls) == 1 && call.unary && c.room.waiting.take(1, 1) {
		defer c.room.waiting.used.Add(-1)
		call.awaits(false)
		c.mu.Unlock()
		fits = call.Await(c.open, cost) == nil
		c.mu.Lock()
	}
	if fits && !call.unary {
		call.received = append(call.received, cost)
	}
	return fits
}

// refuse makes gRPC take a request for an empty one, by its prefix. So gRPC does not widen the window, and
// the interceptor can answer ErrFull at once. A prefix that has come in parts ends the call as cancelled.
func (c *Call) refuse(prefix []byte) {
	if c.refused = true; len(prefix) < prefixBytes || c.unary && c.requested {
		c.cancel(ErrFull)
		return
	}
	if clear(prefix); c.abort != nil {
		c.abort(ErrFull)
	}
}

// close ends a stream. The caller holds the lock.
func (c *conn) close(stream uint32) {
	call := c.calls[stream]
	if call == nil {
		return
	}
	call.closed = true
	call.settle(0)
	if delete(c.calls, stream); len(c.calls) == 0 {
		c.idleSince.Store(time.Now().UnixNano())
	}
}

func (c *conn) Close() error {
	defer c.drop()
	return c.Conn.Close()
}

// drop closes the connection without the farewell of TLS, which may block. It frees the place and the calls.
func (c *conn) drop() {
	c.end()
	_ = c.raw.Close() // It may be closed already.
	c.mu.Lock()
	for stream := range c.calls {
		c.close(stream)
	}
	c.mu.Unlock()
	c.room.mu.Lock()
	delete(c.room.conns, c)
	c.room.mu.Unlock()
}
