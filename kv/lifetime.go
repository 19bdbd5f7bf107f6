package kv

import (
	"iter"
	"time"

	"paxon/kv/internal/clock"
)

// Lifetime is what one process tells another about an item with a TTL.
type Lifetime struct {
	Key     string
	Version uint64
	// ID names the lifetime. It follows from TTL and Mark of the value. The versions that Value.Continuing
	// makes have the same one.
	ID uint64
	// Left is the time that remains at most, from 0 to MaxTTL.
	Left time.Duration
}

// toldAtOnce is how many lifetimes are read under one lock.
const toldAtOnce = 1024

// Lifetimes yields all lifetimes that this process knows, those from Learn included. A key may come twice.
// Keys that get a TTL meanwhile may be missing.
func (x *Expiry) Lifetimes() iter.Seq[Lifetime] {
	return x.lifetimes(func(*watch) bool { return true })
}

// newsSlack is how much earlier a lifetime may end without being news. Each Learn moves it a little.
const newsSlack = 250 * time.Millisecond

// News is Lifetimes without those that an earlier call has yielded, unless they end noticeably earlier now.
// It is for one caller, who saves the lifetimes, and must take all that it yields.
func (x *Expiry) News() iter.Seq[Lifetime] {
	return x.lifetimes(func(w *watch) bool {
		if w.slack > 0 {
			return false
		}
		w.slack = newsSlack
		return true
	})
}

// lifetimes yields those of some watches. It calls wanted under the lock.
func (x *Expiry) lifetimes(wanted func(*watch) bool) iter.Seq[Lifetime] {
	return func(yield func(Lifetime) bool) {
		some := make([]Lifetime, 0, toldAtOnce)
		var now clock.Moment
		seen := 0
		flush := func() bool {
			x.mu.Unlock()
			defer x.mu.Lock()
			for _, l := range some {
				if !yield(l) {
					return false
				}
			}
			some = some[:0]
			return true
		}
		x.mu.Lock()
		defer x.mu.Unlock()
		for _, table := range [...]map[string]*watch{x.heard, x.watches} { // Keys move in this direction.
			for key, w := range table {
				if seen%toldAtOnce == 0 {
					now = x.now()
				}
				if wanted(w) {
					left := min(max(w.end.Left(now), 0), MaxTTL)
					some = append(some, Lifetime{key, w.version, w.lifetime, left})
				}
				if seen++; seen%toldAtOnce == 0 && !flush() {
					return
				}
			}
		}
		flush()
	}
}

// Learn takes a lifetime from Lifetimes of another process. The item need not have arrived here. The time
// counts from the call, so a delay on the way never makes a key end early.
func (x *Expiry) Learn(l Lifetime) {
	now := x.now()
	end := now.Add(l.Left)
	x.mu.Lock()
	defer x.mu.Unlock()
	switch w, heard := x.watches[l.Key], x.heard[l.Key]; {
	case w.covers(l.Version, l.ID):
		if w.role != setter && l.Left < w.end.Left(now) { // The setter counts from its answer: KV1.
			x.move(w, end, w.role, now)
		}
	case w != nil && l.Version < w.version: // The other process is behind.
	case heard.covers(l.Version, l.ID):
		if l.Left < heard.end.Left(now) {
			moved := heard.ending(end, now)
			moved.version = max(l.Version, heard.version)
			x.put(x.heard, moved, now)
		}
	case heard == nil || heard.version <= l.Version:
		x.put(x.heard, &watch{key: l.Key, version: l.Version, lifetime: l.ID, end: end}, now)
	}
}
