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
		delete(b.holders, s.Pace)
	} else if s.Pace != nil && s.held == 0 {
		b.holders[s.Pace] = struct{}{}
	}
	b.free, s.held = b.free+s.held-bytes, bytes
}

// press closes the holders that lag, and repeats that while a share waits. A holder must lag at two looks in
// a row, because a process that was paused has not yet seen the progress of its clients.
func (b *Budget) press(lagging []*Pace) {
	runtime.Gosched() // A lag must not come from goroutines that wait for a processor.
	b.mu.Lock()
	if b.pressing = len(b.waiting) > 0; !b.pressing {
		b.mu.Unlock()
		return
	}
	holders := maps.Clone(b.holders)
	b.mu.Unlock()
	for _, p := range lagging {
		if _, holds := holders[p]; holds {
			p.CloseAt(b.Lag)
		}
	}
	maps.DeleteFunc(holders, func(p *Pace, _ struct{}) bool { return p.Lag() < b.Lag-tick })
	time.AfterFunc(tick, func() { b.press(slices.Collect(maps.Keys(holders))) })
}
