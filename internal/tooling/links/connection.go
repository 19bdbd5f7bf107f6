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

// reach returns the address of the target. While either process is isolated, the target is not connected.
func (k link) reach(ctx context.Context) string {
	if !k.connection().admit(ctx, &lane{}) {
		return ""
	}
	return k.target
}

// carry delays the bytes of a connection in both directions, until either ends.
func (k link) carry(ctx context.Context, end func(), dialer, target net.Conn) {
	c := k.connection()
	var group sync.WaitGroup
	pass := func(sender, receiver int, in, out net.Conn, identify func(b []byte) (int, bool)) {
		a, q := k.links.lane(sender, receiver), newQueue(ctx, k.links.inFlight)
		from := io.Reader(&entrance{links: k.links, lane: a, from: in, end: end})
		if k.links.limited.Load() {
			if tcp, ok := in.(*net.TCPConn); ok && !k.links.shallow {
				_ = tcp.SetReadBuffer(queueBytes / 4) // Without it, the queue is only longer.
			}
			from = k.links.limit(ctx, &group, from, sender, receiver)
		}
		group.Go(func() {
			defer q.end()
			c.read(from, a, q, identify)
		})
		group.Go(func() {
			defer end()
			c.write(ctx, out, a, q)
		})
	}
	pass(k.from, k.to, dialer, target, k.identify)
	pass(k.to, k.from, target, dialer, nil)
	group.Wait()
}

// limit returns the bytes of a connection as they pass the uplink of one process and the downlink of another.
func (l *Links) limit(ctx context.Context, group *sync.WaitGroup, c io.Reader, from, to int) io.Reader {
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

func (c *connection) read(from io.Reader, a *lane, q *queue, identify func(b []byte) (int, bool)) {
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
			if !q.put(chunk{b, now.Add(c.wait(a))}) {
				return
			}
		}
		if err != nil {
			return
		}
	}
}

// wait is the delay of the link, and that of the faults of a lane.
func (c *connection) wait(a *lane) time.Duration {
	c.links.mu.Lock()
	d := a.delay
	c.links.mu.Unlock()
	if source := int(c.source.Load()); source != unidentified {
		d += c.delay(source)
	}
	return d
}

func (c *connection) write(ctx context.Context, to net.Conn, a *lane, q *queue) {
	timer, err := newAlarm(ctx)
	if err != nil {
		return // Without it the delay would be wrong. Whoever has dialled does so again.
	}
	defer timer.close()
	var batch []chunk
	for {
		batch = q.take(batch)
		if len(batch) == 0 {
			return
		}
		for _, next := range batch {
			if !timer.wait(next.due) || !c.admit(ctx, a) {
				return
			}
			if _, err := to.Write(next.bytes); err != nil {
				return
			}
			q.written(len(next.bytes))
		}
	}
}

// admit waits until a lane is not held and neither process is isolated. It says whether ctx has not ended.
func (c *connection) admit(ctx context.Context, a *lane) bool {
	l := c.links
	for {
		l.mu.Lock()
		held, changed := a.held > 0 || l.isolated[int(c.source.Load())] || l.isolated[c.to], l.changed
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
