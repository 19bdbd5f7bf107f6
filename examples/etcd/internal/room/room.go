package room

import (
	"cmp"
	"context"
	"sync"
	"sync/atomic"
	"time"

	"paxon/internal/budget"
)

const (
	// ownBytes is the reserve of each connection. It is enough for a watch and a short call.
	ownBytes = 48 << 10
	// ownQueueBytes is what the events of a stream may take of it. Their encoding needs the rest.
	ownQueueBytes = 2 << 10
	// longTime is the longest that a handshake takes, or that a response of a stream waits for room.
	longTime = 30 * time.Second
	// waitTime is the longest that a request or a response of a unary call waits for room.
	waitTime = 7 * time.Second
	// waiters is how many connections wait with a request. The kernel holds their unread bytes meanwhile.
	waiters = 256
	// builders is how many large values are built at a time, before their size is known.
	builders = 4
)

// The pools of a call. Clients that fill one of them leave the others free.
const (
	lasting = iota // Streams and watchers.
	queued         // Events that are not encoded yet.
	short          // Unary calls, and messages up to shortBytes.
	long           // The other messages.
	own            // The reserve of the connection.
	pools
)

// pool is a number of bytes.
type pool struct {
	used  atomic.Int64
	limit int64
}

// take reports whether it has got so many bytes. They are granted only if the bytes of need are free.
func (p *pool) take(n, need int64) bool {
	for used := p.used.Load(); used+need <= p.limit; used = p.used.Load() {
		if p.used.CompareAndSwap(used, used+n) {
			return true
		}
	}
	return false
}

// Room is the memory of all clients of a server.
type Room struct {
	pools              [own]pool
	bytes              int64
	warn               func(client string)
	slow               atomic.Uint64 // The connections that were closed for their lag.
	warned             atomic.Int64  // The second since 1970 in which the last of them was logged.
	building, decoding chan struct{}
	waiting            pool // It counts the waiters.
	undecoded          pool // The requests that wait for decoding. Their calls may have been cancelled.

	mu    sync.Mutex
	conns map[*conn]struct{}
	most  int
}

// New returns a room of so many bytes, for at most so many connections. The room calls warn with the
// address of a slow client that it closes, at most once a second.
func New(bytes int64, connections int, warn func(client string)) *Room {
	r := &Room{
		building: make(chan struct{}, builders), decoding: make(chan struct{}, builders),
		conns: map[*conn]struct{}{}, most: connections, bytes: bytes, warn: warn,
		waiting: pool{limit: waiters}, undecoded: pool{limit: bytes / 4},
	}
	for i, eighths := range [...]int64{lasting: 3, queued: 1, short: 1, long: 3} {
		r.pools[i].limit = bytes / 8 * eighths
	}
	return r
}

// Used returns how many bytes the calls hold, without the reserves of their connections.
func (r *Room) Used() (bytes int64) {
	for i := range r.pools {
		bytes += r.pools[i].used.Load()
	}
	return bytes
}

// admit reports whether there is a place for a connection. The one that has had no call for longest gives up
// its place. Its client connects again when it needs to. Without such a one, the slowest does.
func (r *Room) admit(c *conn) bool {
	r.mu.Lock()
	var idlest, slowest *conn
	if len(r.conns) >= r.most {
		most := budget.PlaceLag
		oldest := time.Now().Add(-time.Second).UnixNano() // A new connection gets time for a first call.
		for other := range r.conns {
			if since := other.idleSince.Load(); since != 0 && since <= oldest {
				idlest, oldest = other, since
			}
			if lag := time.Duration(other.lag.Load()); lag >= most {
				slowest, most = other, lag
			}
		}
		delete(r.conns, cmp.Or(idlest, slowest))
	}
	fits := len(r.conns) < r.most
	if fits {
		r.conns[c] = struct{}{}
	}
	r.mu.Unlock()
	if idlest != nil {
		idlest.drop()
	} else if slowest != nil {
		r.closeSlow(slowest)
	}
	return fits
}

// await calls try until it succeeds, for at most a time. The pauses grow, so a crowd that waits costs little,
// and does not stand in the way of a newcomer.
func await(ctx context.Context, most time.Duration, try func() bool) bool {
	for pause := time.Millisecond; !try(); pause = min(2*pause, time.Second/2) {
		if most -= pause; most < 0 {
			return false
		}
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return false
		}
	}
	return true
}
