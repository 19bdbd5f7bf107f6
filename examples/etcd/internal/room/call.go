package room

import (
	"context"
	"slices"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/protobuf/proto"
)

// These estimate memory, mostly the stacks of goroutines.
const (
	callBytes    = 8 << 10
	streamBytes  = 16 << 10
	messageBytes = 256
	// freeBytes is the cost of one response that callBytes and streamBytes include. It never waits.
	freeBytes = 1 << 10
	// shortBytes is the most that the messages of a call take from the pool short.
	shortBytes = 24 << 10
)

// ErrFull ends a call for which there is no room.
var ErrFull = rpctypes.ErrGRPCRequestTooManyRequests

// account is the bytes that a call holds for one purpose, by their pool.
type account [pools]int64

func (a *account) sum() int64 { return a[lasting] + a[queued] + a[short] + a[long] + a[own] }

// message is a response that is not written whole.
type message struct{ unwritten, cost int }

// Call is the memory of one call, which is one stream of HTTP/2. All of it is free once the stream is closed
// and the handler has returned. The methods of a nil Call grant everything.
type Call struct {
	conn   *conn
	cancel context.CancelCauseFunc // It ends the context of the transport.
	unary  bool                    // The call has one request.

	// The lock of the connection guards the other fields.
	kept, queue, messages account
	closed, running       bool
	abort                 context.CancelCauseFunc // It ends the context of a stream's handler.
	refused               bool

	request   requestReader
	requested bool  // A request has arrived whole.
	received  []int // The costs of the requests of a stream, from the one that the handler has got last.
	sending   []message
	prepaid   bool // The call holds the memory of its responses until its end.
	answered  bool // The handler has returned.
	// paced is when a client at leastRate would have come as far. It is zero if nothing is under way.
	paced time.Time
}

type callKey struct{}

// Of returns the call of a handler's context. It is nil if other options have replaced those of the Room.
func Of(ctx context.Context) *Call {
	c, _ := ctx.Value(callKey{}).(*Call)
	return c
}

// Keep takes memory for as long as a stream lasts, and reports whether there was any. A negative number gives
// it back. A connection gets at most half of all such memory.
func (c *Call) Keep(bytes int) bool {
	return c == nil || c.locked(func() bool { return c.change(&c.kept, bytes, lasting) })
}

// Queue is Keep for events that wait for their encoding.
func (c *Call) Queue(bytes int) bool {
	return c == nil || c.locked(func() bool { return c.change(&c.queue, bytes, queued) })
}

// Await takes memory for a message, and waits some seconds for it. A negative number gives it back.
func (c *Call) Await(ctx context.Context, bytes int) error {
	if !await(ctx, waitTime, func() bool { return c.Take(bytes) }) {
		return ErrFull
	}
	return nil
}

// Take is Await without the wait.
func (c *Call) Take(bytes int) bool {
	return c == nil || c.locked(func() bool { return c.take(bytes) })
}

// Prepaid says that the call has taken the memory of its response. A write needs that, because ErrFull must
// not follow an effect.
func (c *Call) Prepaid() {
	if c != nil {
		c.conn.mu.Lock()
		defer c.conn.mu.Unlock()
		c.prepaid = c.unary
	}
}

// Build takes the memory for a response that may be large. Few calls build at a time. If there is no room for
// the response, Build drops it, waits, and builds it again. So a call that waits holds nothing.
func Build[R proto.Message](ctx context.Context, build func() (R, error)) (none R, err error) {
	c := Of(ctx)
	if c == nil {
		return build()
	}
	for held := 0; ; {
		select {
		case c.conn.room.building <- struct{}{}:
		case <-ctx.Done():
			return none, ErrFull
		}
		r, err := build()
		need := 0
		if err == nil {
			need, _ = cost(r)
		}
		fits := c.locked(func() bool {
			c.prepaid = c.take(need - held)
			return c.prepaid
		})
		if <-c.conn.room.building; fits {
			return r, err
		}
		c.Take(-held)
		if held = need; c.Await(ctx, held) != nil {
			return none, ErrFull
		}
	}
}

func (c *Call) locked(do func() bool) bool {
	c.conn.mu.Lock()
	defer c.conn.mu.Unlock()
	return do()
}

// take is Take under the lock.
func (c *Call) take(bytes int) bool {
	if m := &c.messages; m[short]+m[long]+int64(bytes) <= shortBytes {
		return c.change(m, bytes, short, long)
	}
	return c.change(&c.messages, bytes, long)
}

// change takes bytes from the first pool that has them, at last from the reserve. Or it gives them back.
func (c *Call) change(a *account, bytes int, from ...int) bool {
	n := int64(bytes)
	if n <= 0 {
		for i := own; i >= 0 && n < 0; i-- {
			back := min(a[i], -n)
			c.conn.pool(i).used.Add(-back)
			a[i], c.conn.held[i], n = a[i]-back, c.conn.held[i]-back, n+back
		}
		return true
	}
	if c.closed {
		return false
	}
	take := func(i int) bool {
		p := c.conn.pool(i)
		if i == lasting && c.conn.held[i]+n > p.limit/2 || !p.take(n, i == long || i == queued) {
			return false
		}
		a[i], c.conn.held[i] = a[i]+n, c.conn.held[i]+n
		return true
	}
	if slices.ContainsFunc(from, take) {
		return true
	}
	c.conn.room.crowded.Store(true)
	return (a != &c.queue || a[own]+n <= ownQueueBytes) && take(own)
}

// settle follows each change of what is under way, in which so many bytes have moved.
func (c *Call) settle(moved int) {
	awaitsClient := c.request.begun() && !c.refused || c.unary && !c.requested && !c.refused ||
		len(c.sending) > 0 || c.answered
	switch {
	case c.closed && !c.running:
		for _, a := range [...]*account{&c.kept, &c.queue, &c.messages} {
			c.change(a, -int(a.sum()))
		}
	case !awaitsClient:
		c.paced = time.Time{}
	case c.paced.IsZero():
		c.paced = time.Now()
	case moved > 0:
		c.paced = c.paced.Add(min(time.Duration(moved)*time.Second/leastRate, time.Since(c.paced)))
	}
}

// send reports whether there is room for a response. The call then holds it until its last byte is written.
func (c *Call) send(size, cost int) bool {
	return c.locked(func() bool {
		if c.prepaid || len(c.sending) == 0 && cost <= freeBytes {
			cost = 0
		}
		if !c.take(cost) {
			return false
		}
		c.sending = append(c.sending, message{prefixBytes + size, cost})
		c.settle(0)
		return true
	})
}

// wrote accounts for bytes of the responses.
func (c *Call) wrote(n int) {
	for left := n; left > 0 && len(c.sending) > 0; {
		m := &c.sending[0]
		part := min(left, m.unwritten)
		if left, m.unwritten = left-part, m.unwritten-part; m.unwritten == 0 {
			c.take(-m.cost)
			c.sending = c.sending[1:]
		}
	}
	c.settle(n)
}
