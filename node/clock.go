package node

import (
	"container/heap"
	"slices"
	"time"
)

// clock implements process.Clock: timers fire on the event loop, and the clock belongs to it. All timers
// share one of Go's. Ω cancels a timer with each heartbeat, and a cancelled timer of Go's still wakes an idle
// process.
type clock struct {
	post   func(call func()) // Runs the call on the loop.
	origin time.Time
	timers timers
	count  uint64        // Of the timers that were set.
	alarm  *time.Timer   // Posts ring.
	rings  time.Duration // When the alarm rings, since origin. It is 0 if the alarm is not set.
	riders []*timer      // Those of Beside.
}

// timer is a call that is due at a time since the origin of its clock.
type timer struct {
	due, length time.Duration
	number      uint64 // Orders timers that are due at the same time.
	fire        func()
	index       int // In the heap, or -1.
}

func newClock(post func(call func())) *clock { return &clock{post: post, origin: time.Now()} }

// After calls fire on the loop once d has passed. Cancel also works while the alarm waits in the inbox.
func (c *clock) After(d time.Duration, fire func()) (cancel func()) {
	t := c.set(d, d, fire)
	return func() { c.remove(t) }
}

// slack is the part of its length, one in so many, by which the timer of Beside may be early or late.
const slack = 8

// Beside sets a timer for periodic work that need not be exact. The timer
// fires together with another one of the same length, such as that of the heartbeats, if that is near.
// Otherwise it fires a little late, and so comes nearer in each period. An idle process then wakes half as
// often, and sends both messages in one write.
func (c *clock) Beside(d time.Duration, fire func()) {
	t := c.set(d+d/slack, d, fire)
	if i := slices.IndexFunc(c.riders, func(r *timer) bool { return r.index < 0 }); i >= 0 {
		c.riders[i] = t
	} else {
		c.riders = append(c.riders, t)
	}
}

func (c *clock) set(in, length time.Duration, fire func()) *timer {
	c.count++
	now := time.Since(c.origin)
	t := &timer{due: now + min(max(in, 0), never), length: length, number: c.count, fire: fire}
	heap.Push(&c.timers, t)
	c.wind(now)
	return t
}

// never is the longest timer. A longer one would overflow.
const never = time.Duration(1 << 62)

func (c *clock) remove(t *timer) {
	if t.index >= 0 {
		heap.Remove(&c.timers, t.index)
	}
}

// wind sets the alarm for the first timer, unless it rings in time already.
func (c *clock) wind(now time.Duration) {
	if len(c.timers) == 0 || c.rings != 0 && c.rings <= c.timers[0].due {
		return
	}
	due := c.timers[0].due
	if c.rings = max(due, 1); c.alarm == nil {
		c.alarm = time.AfterFunc(due-now, c.alarmed)
	} else {
		c.alarm.Reset(due - now)
	}
}

// alarmed runs on a new goroutine, which may then run an iteration of the loop.
func (c *clock) alarmed() {
	growStack(0)
	c.post(c.ring)
}

// growStack gives a goroutine a stack of 16 KiB in one step, while there is little to copy. Otherwise the
// runtime doubles the stack several times within an iteration, which takes longer than the iteration.
//
//go:noinline
func growStack(i int) byte {
	var frame [10 << 10]byte
	return frame[i]
}

// ring fires the timers that are due. Those that they set wait for a later iteration, also without a delay.
func (c *clock) ring() {
	now, last := time.Since(c.origin), c.count
	for len(c.timers) > 0 && c.timers[0].due <= now && c.timers[0].number <= last {
		t := c.timers[0]
		c.remove(t)
		t.fire()
		for _, r := range c.riders {
			if r.index >= 0 && r.number <= last && r.length == t.length && r.due-now <= 2*r.length/slack {
				c.remove(r)
				r.fire()
			}
		}
	}
	c.rings = 0
	c.wind(time.Since(c.origin))
}

// timers implements heap.Interface. The first timer is due first.
type timers []*timer

func (h *timers) Len() int { return len(*h) }

func (h *timers) Less(i, j int) bool {
	a, b := (*h)[i], (*h)[j]
	return a.due < b.due || a.due == b.due && a.number < b.number
}

func (h *timers) Swap(i, j int) {
	s := *h
	s[i], s[j] = s[j], s[i]
	s[i].index, s[j].index = i, j
}

func (h *timers) Push(x any) {
	t := x.(*timer)
	t.index, *h = len(*h), append(*h, t)
}

func (h *timers) Pop() any {
	s, last := *h, len(*h)-1
	t := s[last]
	s[last], *h, t.index = nil, s[:last], -1
	return t
}
