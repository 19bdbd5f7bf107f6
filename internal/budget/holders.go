package budget

import (
	"maps"
	"runtime"
	"slices"
	"time"
)

// tick is the time between two looks at the holders of a budget for which a share waits.
const tick = MemoryLag / 10

// hold makes a share hold so many bytes. The caller holds the lock.
func (s *Share) hold(bytes int) {
	b := s.budget
	if s.Pace != nil && bytes == 0 {
		if b.holders[s.Pace]--; b.holders[s.Pace] <= 0 {
			delete(b.holders, s.Pace)
		}
	} else if s.Pace != nil && s.held == 0 {
		b.holders[s.Pace]++
	}
	b.free, s.held = b.free+s.held-bytes, bytes
}

// press closes the holders that lag, and repeats that while memory lacks. A holder must lag at two looks in
// a row, because a process that was paused has not yet seen the progress of its clients.
func (b *Budget) press(lagging []*Pace) {
	runtime.Gosched() // A lag must not come from goroutines that wait for a processor.
	b.mu.Lock()
	if b.missed <= b.free {
		b.missed = 0
	}
	if b.pressing = len(b.waiting) > 0 || b.missed > 0; !b.pressing {
		b.mu.Unlock()
		return
	}
	holders, lag := maps.Clone(b.holders), SpareLag
	if len(b.waiting) > 0 {
		lag = b.Lag
	}
	b.mu.Unlock()
	for _, p := range lagging {
		if _, holds := holders[p]; holds {
			p.CloseAt(lag)
		}
	}
	maps.DeleteFunc(holders, func(p *Pace, _ int) bool { return p.Lag() < lag-tick })
	time.AfterFunc(tick, func() { b.press(slices.Collect(maps.Keys(holders))) })
}
