package machine

import (
	"os"
	"sync"
	"sync/atomic"
	"time"

	"paxon/register"
)

// pass is a survey.Pass on Go's clocks.
type pass struct {
	next   register.Instance
	until  time.Time
	first  atomic.Int64 // How long before until its first read came.
	used   atomic.Int64
	polled sync.Once
}

// Readers that never block would keep the processors from the links and the loop. So a pass is good for
// passReads, within passTime of the first. The readers then take a round, which brings a new one.
const (
	passReads = 4096
	passTime  = time.Millisecond
	readTime  = time.Microsecond // Each read adds it to passTime, because a round costs quick readers most.
	// So many reads may come at any time. So may all, if they are rareTime apart on average.
	rareReads, rareTime = 2, 5 * time.Millisecond
)

// use counts a read. It reports whether the pass holds, and whether its readers have spent their time.
func (p *pass) use(now time.Time) (holds, spent bool) {
	left, used := p.until.Sub(now), p.used.Add(1)
	if used == 1 {
		p.first.Store(int64(left))
	}
	age := time.Duration(p.first.Load()) - left
	rare := used <= rareReads || age >= time.Duration(used-1)*rareTime
	spent = !rare && age >= passTime+time.Duration(used)*readTime
	// The monotonic clock may stand still while the host is suspended.
	return used <= passReads && left > 0 && now.Round(0).Before(p.until), spent
}

// awaitPoll returns once Go has polled the network. Go does that every 10 ms, or when a processor is idle.
// A round under a lease sends nothing, so it leaves none idle.
func awaitPoll() {
	if r, w, err := os.Pipe(); err == nil {
		go func() { _ = w.Close() }()
		_, _ = r.Read(make([]byte, 1))
		_ = r.Close()
	}
}
