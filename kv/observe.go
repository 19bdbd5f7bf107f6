package kv

import (
	"math"
	"slices"
	"sync"
	"sync/atomic"
)

// Observer notices that a missing key was set and deleted again. The key's version shows that only until the
// engine forgets the version of the deleted key.
//
// An Observer knows the items that Engine.Watch reports, decided or not, and those that callers pass to the
// Expiry. Its methods are safe for concurrent use.
type Observer struct {
	all    *observers
	key    string
	skips  uint64        // Those of the engine when the observation began.
	newest atomic.Uint64 // The newest version that shows a change. It is written under all.mu.
}

// observers has the observers that are not stopped.
type observers struct {
	engine Engine

	mu    sync.Mutex
	byKey map[string][]*Observer
	keys  atomic.Int64 // The length of byKey. While it is 0, note needs no lock.
}

// skips returns how often the engine has skipped changes of which it may keep no trace.
func (all *observers) skips() uint64 {
	if engine, counts := all.engine.(interface{ Skips() uint64 }); counts {
		return engine.Skips()
	}
	return 0
}

// Observe begins to observe a key. The caller must call Stop.
func (x *Expiry) Observe(key string) *Observer {
	all := &x.observers
	o := &Observer{all: all, key: key, skips: all.skips()}
	all.mu.Lock()
	defer all.mu.Unlock()
	if all.byKey == nil {
		all.byKey = map[string][]*Observer{}
	}
	all.byKey[key] = append(all.byKey[key], o)
	all.keys.Store(int64(len(all.byKey)))
	return o
}

// unseen is the version of a change that the engine forgets although this process has not seen it.
const unseen = math.MaxUint64

// note tells the observers of a key of one of its versions. Even a deletion shows that it has existed.
func (all *observers) note(key string, version uint64) {
	if all.keys.Load() == 0 {
		return
	}
	all.mu.Lock()
	defer all.mu.Unlock()
	for _, o := range all.byKey[key] {
		o.newest.Store(max(o.newest.Load(), version))
	}
}

// ExistedAfter reports whether this process has seen that the key existed in a later version than the given
// one. It also reports true if it can no longer rule that out: after Stop, after Engine.Watch has reported
// the zero Item, and after the count of an engine's method Skips() uint64 has risen.
func (o *Observer) ExistedAfter(version uint64) bool {
	return o.newest.Load() > version || o.all.skips() != o.skips
}

// Stop ends the observation. It may be called more than once.
func (o *Observer) Stop() {
	all := o.all
	all.mu.Lock()
	defer all.mu.Unlock()
	o.newest.Store(unseen)
	others := slices.DeleteFunc(all.byKey[o.key], func(other *Observer) bool { return other == o })
	if len(others) > 0 {
		all.byKey[o.key] = others
		return
	}
	delete(all.byKey, o.key)
	all.keys.Store(int64(len(all.byKey)))
	if len(all.byKey) == 0 {
		all.byKey = nil // A map never shrinks.
	}
}
