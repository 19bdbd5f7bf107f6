package nodetest

import (
	"sync"
	"sync/atomic"
	"time"
)

// drive is the device under the files of a process. It serves one write at a time, in the order of their
// arrival. It outlasts the incarnations of the process.
type drive struct {
	turn    chan struct{} // Full while a write is served. A wait for a mutex would stop virtual time.
	written atomic.Int64  // In bytes.
	fsyncs  fsyncTimes

	mu      sync.Mutex
	rate    int64         // In bytes a second, 0 for no limit.
	changed chan struct{} // Closed and replaced at each change of the rate.
}

func newDrive() *drive {
	return &drive{turn: make(chan struct{}, 1), changed: make(chan struct{})}
}

// limit sets the rate, also for the rest of the write that is being served.
func (d *drive) limit(rate int64) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.rate = rate
	close(d.changed)
	d.changed = make(chan struct{})
}

// speed returns the rate, and a channel that is closed at its next change.
func (d *drive) speed() (rate float64, changed <-chan struct{}) {
	d.mu.Lock()
	defer d.mu.Unlock()
	return float64(d.rate), d.changed
}

// serve waits for all earlier writes, and then for the time of so many bytes. It gives up once failed is
// closed.
func (d *drive) serve(bytes int, failed <-chan struct{}) {
	select {
	case d.turn <- struct{}{}:
		defer func() { <-d.turn }()
	case <-failed:
		return
	}
	for left := float64(bytes); left > 0; {
		rate, changed := d.speed()
		if rate == 0 {
			return
		}
		begun := time.Now()
		needed := time.Duration(left * float64(time.Second) / rate)
		select {
		case <-time.After(needed):
			return
		case <-failed:
			return
		case <-changed:
			left -= rate * time.Since(begun).Seconds()
		}
	}
}
