package room

import (
	"context"
	"maps"
	"runtime"
	"slices"
	"time"

	"paxon/internal/budget"
)

// Run closes slow connections by the rule of package budget, until ctx ends.
func (r *Room) Run(ctx context.Context) {
	for ticks := time.Tick(budget.MemoryLag / 4); ; {
		select {
		case <-ticks:
			runtime.Gosched() // A lag must not come from goroutines that wait for a processor.
			r.sweep()
		case <-ctx.Done():
			return
		}
	}
}

func (r *Room) sweep() {
	r.mu.Lock()
	conns := slices.Collect(maps.Keys(r.conns))
	r.mu.Unlock()
	var slow []standing
	var lacking account
	for _, c := range conns {
		s := c.look()
		for i, n := range s.lacks {
			lacking[i] += n
		}
		if s.lag >= budget.PlaceLag || s.lag >= budget.MemoryLag && s.held.sum() > ownBytes {
			slow = append(slow, s)
		}
	}
	left := r.bytes // Unread responses keep compacted values in memory, which no pool counts.
	for _, s := range slow {
		needed := left < 0 && s.unread > ownBytes && s.lag >= budget.PlaceLag
		for i := range own {
			needed = needed || s.held[i] > 0 && lacking[i] > s.lacks[i]
		}
		if left -= s.unread; needed {
			r.closeSlow(s.conn)
		}
	}
}

// standing is a connection at one moment.
type standing struct {
	conn        *conn
	lag         time.Duration
	held, lacks account
	unread      int64 // Bytes of responses.
}

// look returns the standing, notes the lag for admit, and resets the lacks.
func (c *conn) look() standing {
	c.mu.Lock()
	defer c.mu.Unlock()
	s := standing{conn: c, lag: c.writes.Lag(), held: c.held, lacks: c.lacks}
	for _, call := range c.calls {
		s.lag = max(s.lag, call.pace.Lag())
		for _, m := range call.sending {
			s.unread += int64(m.unwritten)
		}
	}
	c.lacks = account{}
	c.lag.Store(int64(s.lag))
	return s
}

func (r *Room) closeSlow(c *conn) {
	r.slow.Add(1)
	if now := time.Now().Unix(); r.warned.Swap(now) != now {
		r.warn(c.raw.RemoteAddr().String())
	}
	c.drop()
}

// Slow returns how many connections were closed for their lag.
func (r *Room) Slow() uint64 { return r.slow.Load() }
