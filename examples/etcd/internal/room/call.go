package room

import (
	"context"
	"slices"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/protobuf/proto"

	"paxon/internal/budget"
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
	judged chan struct{}           // See noteJudged.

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
	pace      budget.Pace
	awaited   bool // A message is under way, so the pace runs.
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
			c.conn.pool(i).used.Add(c.charge(i, a[i]-back) - c.charge(i, a[i]))
			a[i], c.conn.held[i], n = a[i]-back, c.conn.held[i]-back, n+back
		}
		return true
	}
	if c.closed {
		return false
	}
	take := func(i int) bool {
		p, need := c.conn.pool(i), n
		if i == long || i == queued { // Any number fits into a half-free pool.
			need = min(n, p.limit/2)
		}
		if i == lasting && c.conn.held[i]+n > p.limit/2 || a[i]+need > p.limit ||
			!p.take(c.charge(i, a[i]+n)-c.charge(i, a[i]), need) {
			return false
		}
		a[i], c.conn.held[i] = a[i]+n, c.conn.held[i]+n
		return true
	}
	if slices.ContainsFunc(from, take) {
		return true
	}
	for _, i := range from {
		c.conn.lacks[i]++
	}
	return (a != &c.queue || a[own]+n <= ownQueueBytes) && take(own)
}

// charge returns what so many bytes of a call take from a pool. A list of any size takes just over half of
// its pool. So a second such list waits, and the requests of others have the rest.
func (c *Call) charge(pool int, bytes int64) int64 {
	if pool == long && c.unary {
		return min(bytes, c.conn.pool(long).limit/2+1)
	}
	return bytes
}

// settle follows each change of what is under way, in which so many bytes have moved.
func (c *Call) settle(moved int) {
	c.awaits(c.request.begun() && !c.refused || c.unary && !c.requested && !c.refused ||
		len(c.sending) > 0 || c.answered)
	if moved > 0 && c.awaited {
		c.pace.Moved(moved)
	}
	if c.closed && !c.running {
		for _, a := range [...]*account{&c.kept, &c.queue, &c.messages} {
			c.change(a, -int(a.sum()))
		}
	}
}

// awaits notes whether the server waits for the client. The end of a wait also ends the lag.
func (c *Call) awaits(client bool) {
	if client && !c.awaited {
		c.pace.Begin()
	} else if !client && c.awaited {
		c.pace.End(budget.Piece)
	}
	c.awaited = client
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
