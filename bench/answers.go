package bench

import (
	"context"
	"slices"
	"time"

	"paxon/internal/wait"
)

// done takes messages back. It is called on any goroutine.
func (l *load) done(messages []*Message, err error) {
	l.mu.Lock()
	now := time.Since(l.begun) // Under the lock, so that no answer is before the begin or an earlier answer.
	l.note(err)
	for i := 0; i < len(messages); {
		first, from, read := i, messages[i].from, messages[i].read
		for i < len(messages) && messages[i].from == from && messages[i].read == read {
			i++ // Many were submitted together.
		}
		if l.mine(from) {
			l.note(l.record(kindOf(read), now-from, i-first))
		}
		if l.phase == measuring {
			l.note(l.answer(now-l.from, now-from, i-first))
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
		wait.Wake(l.wake)
	}
}

// stabilized takes the payload of a message of this load that has become stable at its process.
func (l *load) stabilized(payload []byte) {
	l.mu.Lock()
	defer l.mu.Unlock()
	number := numberIn(payload[l.source.setting.numberAt():])
	if from, waits := l.unstable[number]; waits && l.mine(from) {
		l.note(l.record(Stable, time.Since(l.begun)-from, 1))
	}
	delete(l.unstable, number)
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
		if err := l.record(kindOf(m.read), l.to-m.from, 1); err != nil {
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
// at the end counts in full. A load with a share of its own may have no message for a long time, and does
// not wait.
func (l *load) end(ctx context.Context) error {
	if l.aligned {
		if err := l.awaitBurst(ctx); err != nil {
			return err
		}
	}
	return Until(ctx, "an answer", func() (bool, error) {
		l.mu.Lock()
		defer l.mu.Unlock()
		if l.err != nil || l.answered <= l.earlier && l.source.shares == nil {
			return false, l.err
		}
		l.to, l.phase = l.edge(), measured
		return true, nil
	})
}

// result is what was measured, once run has returned or the client has given up.
func (l *load) result() (loadResult, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if err := l.recordUnanswered(); err != nil {
		return loadResult{}, err
	}
	var late int64
	for ; l.pace != nil && l.pace.next < l.to; l.source.advance() {
		if l.source.next.Skip {
			continue
		}
		late++
		if err := l.record(kindOf(l.source.next.Read), l.to-l.pace.next, 1); err != nil {
			return loadResult{}, err
		}
	}
	r := l.finish(l.source.self, l.to-l.from)
	r.Given, r.Late, r.Lateness = l.given-l.source.reads, late, packed(l.lateness)
	return r, nil
}
