package kv

import (
	"math"
	"slices"
	"sync"
	"sync/atomic"
)

// Observer notices that a missing key was set and deleted again. The key's version cannot show that: an
// engine may forget the version of a deleted key, or raise it in a change that leaves the key missing.
//
// An Observer knows the items that Engine.Watch reports, decided or not, and those that callers pass to the
// Expiry. Its methods are safe for concurrent use.
type Observer struct {
	all    *observers
	key    string
	newest atomic.Uint64 // The newest version in which the key has existed. It is written under all.mu.
}

// observers has the observers that are not stopped. Its zero value is empty.
type observers struct {
	mu    sync.Mutex
	byKey map[string][]*Observer
	keys  atomic.Int64 // The length of byKey. While it is 0, note needs no lock.
}

// Observe begins to observe a key. The caller must call Stop.
func (x *Expiry) Observe(key string) *Observer {
	all := &x.observers
	o := &Observer{all: all, key: key}
	all.mu.Lock()
	defer all.mu.Unlock()
	if all.byKey == nil {
		all.byKey = map[string][]*Observer{}
	}
	all.byKey[key] = append(all.byKey[key], o)
	all.keys.Store(int64(len(all.byKey)))
	return o
}

// note tells the observers of a key of an item that this process has seen.
func (all *observers) note(key string, item Item) {
	if !item.Exists || all.keys.Load() == 0 {
		return
	}
	all.mu.Lock()
	defer all.mu.Unlock()
	for _, o := range all.byKey[key] {
		o.newest.Store(max(o.newest.Load(), item.Version))
	}
}

// ExistedAfter reports whether this process has seen the key exist in a later version than the given one.
// After Stop it reports true, because it can no longer rule that out.
func (o *Observer) ExistedAfter(version uint64) bool { return o.newest.Load() > version }

// Stop ends the observation. It may be called more than once.
func (o *Observer) Stop() {
	all := o.all
	all.mu.Lock()
	defer all.mu.Unlock()
	o.newest.Store(math.MaxUint64)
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
