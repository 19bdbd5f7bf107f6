package links

import (
	"context"
	"io"
	"math"
	"net"
	"sync"
	"sync/atomic"
	"time"
)

// unidentified is the process of a connection whose bytes have not identified it yet. Callers may
// use −1 for a process of their own, such as a client.
const unidentified = math.MinInt

// connection is one on a link.
type connection struct {
	link
	source atomic.Int64 // Process that it is from.
}

func (k link) connection() *connection {
	c := &connection{link: k}
	c.source.Store(int64(k.from))
	return c
}

// reach returns the address of the target. While the link is held, the target is not connected.
func (k link) reach(ctx context.Context) string {
	if !k.connection().admit(ctx) {
		return ""
	}
	return k.target
}

// carry delays the bytes of a connection in both directions, until either ends.
func (k link) carry(ctx context.Context, end func(), dialer, target net.Conn) {
	c := k.connection()
	var group sync.WaitGroup
	pass := func(from io.Reader, to net.Conn, identify func(b []byte) (int, bool)) {
		q := newQueue()
		group.Go(func() {
			defer q.end()
			c.read(ctx, from, q, identify)
		})
		group.Go(func() {
			defer end()
			c.write(ctx, to, q)
		})
	}
	pass(k.links.limit(ctx, &group, dialer, k.from, k.to), target, k.identify)
	pass(k.links.limit(ctx, &group, target, k.to, k.from), dialer, nil)
	group.Wait()
}

// limit returns the bytes of a connection as they pass the uplink of one process and the downlink of another.
func (l *Links) limit(ctx context.Context, group *sync.WaitGroup, c net.Conn, from, to int) io.Reader {
	if !l.limited.Load() {
		return c
	}
	if tcp, ok := c.(*net.TCPConn); ok {
		_ = tcp.SetReadBuffer(queueBytes / 4) // Without it, the queue is only longer.
	}
	r, w := io.Pipe()
	stream := l.network.Writer(from, to, w)
	context.AfterFunc(ctx, stream.Abort)
	group.Go(func() {
		_, _ = io.Copy(stream, c) // An error ends the connection, as the end of the stream does.
		_ = stream.Close()        // It never fails.
	})
	return r
}

// Bytes are read into blocks, which many small messages share.
const (
	block     = 32 << 10
	leastRead = 4 << 10
)

func (c *connection) read(
	ctx context.Context, from io.Reader, q *queue, identify func(b []byte) (int, bool),
) {
	var free []byte
	for {
		if len(free) < leastRead {
			free = make([]byte, block)
		}
		n, err := from.Read(free)
		if n > 0 {
			now, b := time.Now(), free[:n:n]
			free = free[n:]
			if identify != nil && c.source.Load() == unidentified {
				if source, ok := identify(b); ok {
					c.source.Store(int64(source))
				}
			}
			if !q.put(ctx, chunk{b, now.Add(c.wait())}) {
				return
			}
		}
		if err != nil {
			return
		}
	}
}

func (c *connection) wait() time.Duration {
	source := int(c.source.Load())
	if source == unidentified {
		return 0
	}
	return c.delay(source)
}

func (c *connection) write(ctx context.Context, to net.Conn, q *queue) {
	a, err := newAlarm(ctx)
	if err != nil {
		return // Without it the delay would be wrong. Whoever has dialled does so again.
	}
	defer a.close()
	var batch []chunk
	for {
		batch = q.take(ctx, batch)
		if len(batch) == 0 {
			return
		}
		for _, next := range batch {
			if !a.wait(next.due) || !c.admit(ctx) {
				return
			}
			if _, err := to.Write(next.bytes); err != nil {
				return
			}
			q.written(len(next.bytes))
		}
	}
}

// admit waits until the link is not held, and says whether ctx has not ended.
func (c *connection) admit(ctx context.Context) bool {
	l := c.links
	for {
		l.mu.Lock()
		held, changed := l.held[int(c.source.Load())] || l.held[c.to], l.changed
		l.mu.Unlock()
		if !held {
			return ctx.Err() == nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return false
		}
	}
}
