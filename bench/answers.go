package bench

import (
	"context"
	"slices"
	"time"

	"paxon/internal/wait"
	"paxon/process"
)

// done takes messages back. It is called on any goroutine.
func (l *load) done(messages []*Message, err error) {
	l.mu.Lock()
	now := time.Since(l.begun) // Under the lock, so that no answer is before the begin or an earlier answer.
	l.note(err)
	if l.phase == measuring {
		l.counted += int64(len(messages))
	}
	for i := 0; i < len(messages); {
		first, from := i, messages[i].from
		for i < len(messages) && messages[i].from == from {
			i++ // Many were submitted together.
		}
		if l.mine(from) {
			l.note(RecordAll(l.latency, now-from, i-first))
		}
		if l.phase == measuring {
			l.note(l.timeline.add(now-l.from, now-from, i-first))
		}
	}
	l.answered += uint64(len(messages))
	l.latest = now
	if !l.callers {
		l.free = append(l.free, messages...)
	}
	woken := l.waiting || l.err != nil
	l.waiting = false
	l.mu.Unlock()
	if woken {
		l.signal()
	}
}

// mine reports whether a latency belongs to the measurement. In a closed loop the message must have been in
// flight during the measured time. In an open loop it must have been due then.
func (l *load) mine(from time.Duration) bool {
	switch {
	case l.phase == warming:
		return false
	case l.phase == measured && from >= l.to:
		return false
	}
	return l.pace == nil || from >= l.from
}

// recordUnanswered counts each message that is still in flight, with its latency until the end of the
// measured time. Such messages remain only if the client has given up. It is called with the lock held.
func (l *load) recordUnanswered() error {
	if l.answered == l.handed.Load() {
		return nil
	}
	idle := map[*Message]bool{}
	if !l.callers { // A caller always has its message in flight.
		for _, m := range slices.Concat(l.room, l.free) {
			idle[m] = true
		}
	}
	for _, m := range l.made {
		if idle[m] || !l.mine(m.from) {
			continue
		}
		if err := Record(l.latency, l.to-m.from); err != nil {
			return err
		}
	}
	return nil
}

// burstShare bounds a burst of answers: it lasts for at most this fraction of the silence before it.
const burstShare = 8

// awaitBurst returns once the next burst of answers is over. While the load is measured, the burst must have
// a message that was submitted in the measured time.
func (l *load) awaitBurst(ctx context.Context) error {
	l.mu.Lock()
	before, silentFrom := max(l.answered, l.earlier), l.latest
	l.mu.Unlock()
	err := Until(ctx, "an answer", func() (bool, error) {
		l.mu.Lock()
		defer l.mu.Unlock()
		if l.answered > before {
			return true, l.err
		}
		silentFrom = l.latest
		return false, l.err
	})
	if err != nil {
		return err
	}
	silence := time.Since(l.begun) - silentFrom
	return wait.For(ctx, silence/burstShare)
}

// edge is when a measured time begins or ends that is told to do so now. It is called with the lock held.
func (l *load) edge() time.Duration {
	if l.aligned {
		return l.latest
	}
	return time.Since(l.begun)
}

// begin begins to measure, with a timeline of slices of a width, unless that is 0.
func (l *load) begin(slice time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.from, l.phase, l.timeline.width = l.edge(), measuring, slice
	l.earlier = l.handed.Load()
}

// count is how many answers were measured until now.
func (l *load) count() int64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.counted
}

// cut ends a window of the timeline.
func (l *load) cut() Window {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.timeline.cut(time.Since(l.begun) - l.from)
}

// end ends the measurement, once a message was both submitted and answered in it (B2). Earlier messages may
// have had all their packets and fsyncs before it began. An aligned load waits for one more burst, so a stall
// at the end counts in full.
func (l *load) end(ctx context.Context) error {
	if l.aligned {
		if err := l.awaitBurst(ctx); err != nil {
			return err
		}
	}
	return Until(ctx, "an answer", func() (bool, error) {
		l.mu.Lock()
		defer l.mu.Unlock()
		if l.err != nil || l.answered <= l.earlier {
			return false, l.err
		}
		l.to, l.phase = l.edge(), measured
		return true, nil
	})
}

// loadResult is what a load measured.
type loadResult struct {
	At       process.ID    `json:"at"`
	Given    uint64        `json:"given"` // With those before and after the measurement.
	Counted  int64         `json:"counted"`
	Elapsed  time.Duration `json:"elapsed"`
	Late     int64         `json:"late"`
	Latency  [][2]int64    `json:"latency"` // See PackHistogram.
	Lateness [][2]int64    `json:"lateness,omitempty"`
	Slices   []slice       `json:"slices,omitempty"`
	Counts   []int64       `json:"counts,omitempty"` // Instead of Slices.
	Gap      Gap           `json:"gap"`
}

// result is what was measured, once run has returned or the client has given up.
func (l *load) result() (loadResult, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	r := loadResult{At: l.id, Given: l.given, Counted: l.counted, Elapsed: l.to - l.from}
	if err := l.recordUnanswered(); err != nil {
		return r, err
	}
	if l.pace != nil {
		for ; l.pace.next < l.to; l.pace.advance() {
			r.Late++
			if err := Record(l.latency, l.to-l.pace.next); err != nil {
				return r, err
			}
		}
		r.Lateness = PackHistogram(l.lateness)
	}
	r.Latency = PackHistogram(l.latency)
	r.Slices, r.Gap = l.timeline.finish(l.to - l.from)
	r.Counts = l.timeline.counts
	return r, nil
}
