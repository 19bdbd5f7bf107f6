package wait

import "sync/atomic"

// Gate keeps blocking callers together. An answer wakes many of them, and an event loop takes no new request
// until all are awake. Those that call again then share a batch. No timer is needed: the sleepers are ready
// to run. A nil Gate is always open.
type Gate struct {
	// Opened is called by the last caller that wakes.
	Opened func()
	asleep atomic.Int64
}

// Answered counts callers that are about to be woken. Each must then call Awake.
func (g *Gate) Answered(callers int) {
	if g != nil {
		g.asleep.Add(int64(callers))
	}
}

// Awake notes that an answered caller runs.
func (g *Gate) Awake() {
	if g != nil && g.asleep.Add(-1) == 0 {
		g.Opened()
	}
}

// Open reports whether no answered caller sleeps.
func (g *Gate) Open() bool { return g == nil || g.asleep.Load() == 0 }
