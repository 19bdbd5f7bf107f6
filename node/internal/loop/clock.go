package loop

import (
	"container/heap"
	"slices"
	"time"
)

// clock implements process.Clock: timers fire on the event loop, and the clock belongs to it. All timers
// share one of Go's. Ω cancels a timer with each heartbeat, and a cancelled timer of Go's still wakes an idle
// process.
type clock struct {
	post     func(call func()) // Runs the call on the loop.
	origin   time.Time
	timers   timers
	count    uint64        // Of the timers that were set.
	alarm    *time.Timer   // Posts expire.
	armedFor time.Duration // When the alarm rings, since origin. It is 0 if the alarm is not set.
	inexact  []*timer      // Those of Beside.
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
	if i := slices.IndexFunc(c.inexact, func(r *timer) bool { return r.index < 0 }); i >= 0 {
		c.inexact[i] = t
	} else {
		c.inexact = append(c.inexact, t)
	}
}

func (c *clock) set(in, length time.Duration, fire func()) *timer {
	c.count++
	now := time.Since(c.origin)
	t := &timer{due: now + min(max(in, 0), never), length: length, number: c.count, fire: fire}
	heap.Push(&c.timers, t)
	c.arm(now)
	return t
}

// never is the longest timer. A longer one would overflow.
const never = time.Duration(1 << 62)

func (c *clock) remove(t *timer) {
	if t.index >= 0 {
		heap.Remove(&c.timers, t.index)
	}
}

// arm sets the alarm for the first timer, unless it rings in time already.
func (c *clock) arm(now time.Duration) {
	if len(c.timers) == 0 || c.armedFor != 0 && c.armedFor <= c.timers[0].due {
		return
	}
	due := c.timers[0].due
	if c.armedFor = max(due, 1); c.alarm == nil {
		c.alarm = time.AfterFunc(due-now, c.alarmed)
	} else {
		c.alarm.Reset(due - now)
	}
}

// alarmed runs on a new goroutine, which may then run an iteration of the loop.
func (c *clock) alarmed() {
	growStack(0)
	c.post(c.expire)
}

// growStack gives a goroutine a stack of 16 KiB in one step, while there is little to copy. Otherwise the
// runtime doubles the stack several times within an iteration, which takes longer than the iteration.
//
//go:noinline
func growStack(i int) byte {
	var frame [10 << 10]byte
	return frame[i]
}

// expire fires the timers that are due. Those that they set wait for a later iteration, also without a delay.
func (c *clock) expire() {
	now, last := time.Since(c.origin), c.count
	for len(c.timers) > 0 && c.timers[0].due <= now && c.timers[0].number <= last {
		t := c.timers[0]
		c.remove(t)
		t.fire()
		for _, r := range c.inexact {
			if r.index >= 0 && r.number <= last && r.length == t.length && r.due-now <= 2*r.length/slack {
				c.remove(r)
				r.fire()
			}
		}
	}
	c.armedFor = 0
	c.arm(time.Since(c.origin))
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

// Monotonic implements process.Monotonic. It belongs to the loop.
type Monotonic struct {
	*clock
	steps    func() time.Duration // How far a test has stepped the wall clock. It may be nil.
	last     time.Time
	lastWall time.Time
	elapsed  time.Duration // Until last.
}

// NewMonotonic returns a clock whose timers reach the loop by post.
func NewMonotonic(post func(call func()), steps func() time.Duration) *Monotonic {
	s := &Monotonic{clock: newClock(post), steps: steps}
	s.last, s.lastWall = s.read()
	return s
}

// read returns the present time twice: with Go's monotonic clock, and with the wall clock alone.
func (s *Monotonic) read() (now, wall time.Time) {
	now = time.Now()
	wall = now.Round(0)
	if s.steps != nil {
		wall = wall.Add(s.steps())
	}
	return now, wall
}

// Now follows Go's monotonic clock, which may stand still while the machine is suspended. So it follows the
// wall clock where that has advanced by clearly more. A step of the wall clock can only end a lease early.
func (s *Monotonic) Now() time.Duration {
	now, wall := s.read()
	passed := now.Sub(s.last)
	if onWall := wall.Sub(s.lastWall); onWall > passed+time.Millisecond {
		passed = onWall
	}
	s.last, s.lastWall = now, wall
	s.elapsed += passed
	return s.elapsed
}

// Steady is the time that follows no wall clock: see process.Monotonic.
func (s *Monotonic) Steady() time.Duration { return time.Since(s.origin) }
