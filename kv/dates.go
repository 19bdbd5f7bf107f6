package kv

import (
	"math/rand/v2"
	"time"

	"paxon/kv/internal/clock"
)

// A Mark is a date if it is a time of day in Unix milliseconds between these two. Few random ones are.
const (
	firstDate = 1_767_225_600_000 // The year 2026.
	lastDate  = 1 << 44           // The year 2527.
)

// skew is how long an item lives beyond its date. It covers the delay with which clocks are read.
const skew = time.Second

// Clocks is the time of day according to the clocks of a store's processes.
type Clocks struct {
	// Count is how many clocks are known. It is 0 if they are too few to overrule a wrong one.
	Count int
	// A majority of them has reached Earliest, and a majority has not passed Latest.
	Earliest, Latest time.Time
}

// dates is what an Expiry knows of the time of day.
type dates struct {
	compare func() Clocks
	last    Clocks
	read    time.Time // When last was read.

	counted int          // The highest Count.
	at      clock.Moment // When that was first read.
	start   time.Time    // The date of that moment. It never moves forward, so later jumps end no item.
}

// UseClocks lets lifetimes pass while no process runs: see "Dates" in the package's documentation. The
// function must be quick, and must not call the Expiry or wait for the engine.
func (x *Expiry) UseClocks(compare func() Clocks) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.dates.compare = compare
}

// Mark returns the Mark for a value whose TTL begins now. That is a date, if the clocks are known.
func (x *Expiry) Mark() uint64 {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.compareClocks()
	d := &x.dates
	passed := max(time.Since(d.read), time.Since(d.read.Round(0))) // Only the second counts a suspension.
	if date := d.last.Latest.Add(passed).UnixMilli() + 1; d.last.Count > 0 && date >= firstDate {
		return uint64(date)
	}
	return rand.Uint64()
}

// Overdue reports whether an item is from before the start of this process, and its date has passed. Due may
// not have known that when a read of the item began.
func (x *Expiry) Overdue(item Item) bool {
	v, err := Decode(item.Value)
	if err != nil || v.TTL == 0 {
		return false
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	return x.untilDate(v) <= 0
}

// untilDate is dates.left for a value. It may move watches.
func (x *Expiry) untilDate(v Value) time.Duration {
	if v.Mark < firstDate || v.Mark > lastDate {
		return MaxTTL // Among peers that tell no clocks, each call would ask for them again.
	}
	x.compareClocks()
	return x.dates.left(v.Mark, v.lifetime(), x.now())
}

// left returns what remains of a lifetime that has begun before the clocks were counted. For any other
// it returns MaxTTL.
func (d *dates) left(mark, lifetime uint64, now clock.Moment) time.Duration {
	if mark < firstDate || mark >= uint64(max(d.start.UnixMilli(), 0)) {
		return MaxTTL
	}
	return d.at.Add(time.UnixMilli(int64(lifetime)).Add(skew).Sub(d.start)).Left(now)
}

// compareClocks reads the clocks about once in a second, and after a step of the wall clock. If they are more
// than ever, it ends the watches by their dates.
func (x *Expiry) compareClocks() {
	d := &x.dates
	passed := time.Since(d.read.Round(0))
	if d.compare == nil || d.last.Count > 0 && 0 <= passed && passed < time.Second {
		return
	}
	c := d.compare()
	if c.Count == 0 {
		return
	}
	now := x.now()
	d.last, d.read = c, time.Now()
	if c.Count <= d.counted {
		// The clocks may have stepped back. New Marks must not look older than the start then.
		if start := c.Earliest.Add(-now.Time.Sub(d.at.Time)); start.Before(d.start) {
			d.start = start
		}
		return
	}
	d.counted, d.at, d.start = c.Count, now, c.Earliest
	for _, w := range x.watches {
		if left := d.left(w.mark, w.lifetime, now); w.role != setter && left < w.end.Left(now) {
			x.move(w, now.Add(left), w.role, now)
		}
	}
}

// recompare lets Run notice the clocks without a command. It returns when to call it again.
func (x *Expiry) recompare() time.Duration {
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.dates.compare == nil {
		return MaxTTL
	}
	x.compareClocks()
	return time.Second
}

// Since returns v with a TTL that counts from a time of day, unless its Mark is a later date.
func (v Value) Since(t time.Time) Value {
	if date := uint64(max(t.UnixMilli(), 0)); v.Mark < date || v.Mark > lastDate {
		v.Mark = date
	}
	return v
}
