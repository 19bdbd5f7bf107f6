package wait

import "sync"

// Crowd lets an event loop take the requests of many callers together. An answer wakes many callers, and Go
// runs the loop right after the first one that calls again. Without a Crowd, each caller would get a batch of
// its own. The zero Crowd is ready. The lock of the loop's queue guards it.
//
// A Crowd is for callers that sleep where a Gate cannot count them, as those of Submit and of the registers.
type Crowd struct {
	came    int // Requests since the loop has last taken them.
	skips   int // So many of the next batches are not gathered.
	backoff int // The skips after the next yield that brings no request.

	resume chan struct{}
	wake   func()
}

const (
	mostYields = 4   // For one batch.
	mostSkips  = 255 // So a lone caller meets one yield in 256 calls.
)

// Came notes a request.
func (c *Crowd) Came() { c.came++ }

// Taken notes that the loop has taken all requests.
func (c *Crowd) Taken() {
	if c.came > 1 {
		c.skips /= 2
	}
	c.came = 0
}

// Gather lets the goroutines that are ready to run go first, for as long as they add requests. It never waits
// for a time. One goroutine calls it, before it takes the requests. The lock is released meanwhile.
func (c *Crowd) Gather(lock sync.Locker) {
	if c.came == 0 {
		return
	}
	if c.skips > 0 {
		c.skips--
		return
	}
	c.skips, c.backoff = c.backoff, min(2*c.backoff+1, mostSkips)
	for range mostYields {
		seen := c.came
		lock.Unlock()
		c.yield()
		lock.Lock()
		if c.came <= seen {
			return
		}
		c.skips, c.backoff = 0, 0
	}
}

// yield goes to the end of this processor's run queue. runtime.Gosched would go to the global queue, behind
// the goroutines that compute, each of which has 10 ms. A new goroutine takes the first place of the queue,
// and pushes the one that had it to the end. Another scheduler could only make batches shorter.
func (c *Crowd) yield() {
	if c.resume == nil {
		c.resume = make(chan struct{}, 1)
		c.wake = func() { c.resume <- struct{}{} }
	}
	go c.wake()
	go func() {}()
	<-c.resume
}
