package kv

import (
	"iter"
	"time"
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
	return func(yield func(Lifetime) bool) {
		some := make([]Lifetime, 0, toldAtOnce)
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
				left := min(max(time.Until(w.end), 0), MaxTTL)
				some = append(some, Lifetime{key, w.version, w.lifetime, left})
				if len(some) == toldAtOnce && !flush() {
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
	end := time.Now().Add(l.Left)
	x.mu.Lock()
	defer x.mu.Unlock()
	switch w, heard := x.watches[l.Key], x.heard[l.Key]; {
	case w.covers(l.Version, l.ID):
		if w.role != setter && end.Before(w.end) { // The setter counts from its answer: KV1.
			x.move(w, end, w.role)
		}
	case w != nil && l.Version < w.version: // The other process is behind.
	case heard.covers(l.Version, l.ID):
		if end.Before(heard.end) {
			version := max(l.Version, heard.version)
			x.put(x.heard, &watch{key: l.Key, version: version, lifetime: l.ID, end: end})
		}
	case heard == nil || heard.version <= l.Version:
		x.put(x.heard, &watch{key: l.Key, version: l.Version, lifetime: l.ID, end: end})
	}
}
