package machine

import (
	"context"
	"os"
	"runtime"
	"runtime/metrics"
	"sync"
	"sync/atomic"
	"time"

	"paxon/internal/readers"
	"paxon/register"
)

// pass is a survey.Pass on Go's clocks.
type pass struct {
	next         register.Instance
	began, until time.Time
	crowded      bool          // The last pass with reads had more than readers.Few.
	looked       *atomic.Int64 // When a read has last outlasted passTime, of any pass. In Unix nanoseconds.
	from         atomic.Int64  // How long after began its passTime begins.
	used         atomic.Int64
	polling      sync.Once
	polled       chan struct{}
}

// Readers that never block would keep the processors from the links and the loop. So a pass is good for
// passReads, and for passTime while all processors are busy. The readers then take a round, which brings a
// new one.
const (
	passReads = 4096
	passTime  = time.Millisecond
	readTime  = time.Microsecond // Each read adds it to passTime, because a round costs quick readers most.
	// Reads that are rareTime apart never wait. Readers that compute for so long cost a leader its place
	// without a lease, too.
	rareTime = 15 * time.Millisecond
)

// successor returns the pass that follows p.
func (p *pass) successor(next register.Instance, now time.Time, lasts time.Duration) *pass {
	used := p.used.Load()
	return &pass{
		next: next, began: now, until: now.Add(lasts), looked: p.looked,
		crowded: used > readers.Few || used == 0 && p.crowded,
	}
}

// use counts a read. It reports whether the pass holds, and whether its readers have spent their time.
func (p *pass) use(now time.Time, busy func() bool) (holds, spent bool) {
	age, used := now.Sub(p.began), p.used.Add(1)
	if used > passReads {
		return false, true
	}
	if used == 1 && p.crowded { // A crowd takes long to wake.
		p.from.Store(int64(age))
	}
	if age-time.Duration(p.from.Load()) >= passTime+time.Duration(used)*readTime {
		rare := now.UnixNano()-p.looked.Swap(now.UnixNano()) >= int64(rareTime)
		if spent = !rare && busy(); !spent {
			p.from.Store(int64(age))
		}
	}
	// The monotonic clock may stand still while the host is suspended.
	return now.Before(p.until) && now.Round(0).Before(p.until), spent
}

// yield waits for one call of poll, which all readers of a spent pass share. It returns false if ctx ends.
func (p *pass) yield(ctx context.Context, poll func()) bool {
	p.polling.Do(func() {
		p.polled = make(chan struct{})
		go func() { poll(); close(p.polled) }()
	})
	select {
	case <-p.polled:
	case <-ctx.Done():
	}
	return ctx.Err() == nil
}

// allBusy reports whether Go has a goroutine for each of its processors.
func allBusy() bool {
	s := []metrics.Sample{
		{Name: "/sched/gomaxprocs:threads"},
		{Name: "/sched/goroutines/running:goroutines"},
		{Name: "/sched/goroutines/runnable:goroutines"},
	}
	metrics.Read(s)
	return s[1].Value.Uint64()+s[2].Value.Uint64() >= s[0].Value.Uint64()
}

// awaitPoll returns once Go has polled the network. Go does that every 10 ms, or when a processor is idle.
// A round under a lease sends nothing, so it leaves none idle.
func awaitPoll() {
	if r, w, err := os.Pipe(); err == nil {
		go func() { _ = w.Close() }()
		_, _ = r.Read(make([]byte, 1))
		_ = r.Close()
		runtime.Gosched() // The links that the same poll has woken go first.
	}
}
