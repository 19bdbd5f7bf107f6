package cluster

import (
	"sync/atomic"
	"time"
)

// kept is the number of latest lines of a client whose times are kept.
const kept = 1 << 16

// stampedTogether is how many lines share one look at the clock, which is before the first of them is sent.
const stampedTogether = 32

// times are when the lines of a client were first sent. One goroutine calls stamp; any may call sent.
type times struct {
	begun  time.Time
	newest atomic.Uint64
	ring   [kept]atomic.Int64 // Nanoseconds after begun, by sequence modulo kept.
}

// stamp records that all lines up to a sequence are sent now, except those that were sent before.
func (t *times) stamp(sequence uint64) {
	now := int64(time.Since(t.begun))
	newest := t.newest.Load()
	for next := newest + 1; next <= sequence; next++ {
		t.ring[next%kept].Store(now)
	}
	t.newest.Store(max(newest, sequence))
}

// sent is when a line was first sent, as the time after begun. If that is no longer kept, it is the time of
// the oldest line whose time is kept. So latencies at a process that was down for long are too small.
func (t *times) sent(sequence uint64) time.Duration {
	newest := t.newest.Load()
	if newest >= kept {
		sequence = max(sequence, newest-kept+1+kept/8) // The oldest are about to be replaced.
	}
	return time.Duration(t.ring[sequence%kept].Load())
}
