package redis

import (
	"slices"
	"sync"

	"paxon/kv"
)

// watches are the keys of WATCH, each with its version at that time.
type watches struct {
	keys  []string
	found map[string]watched
	size  int // Bytes of the keys.
	// observers has one for each key that was missing.
	observers []*kv.Observer
}

// cost returns the memory of the watches, which may be nil.
func (w *watches) cost() int {
	if w == nil {
		return 0
	}
	return w.size + len(w.keys)*perArgument
}

type watched struct {
	exists  bool
	version uint64
	// existed asks the observer whether the key has existed since. It is nil if the key was not missing.
	// It keeps its first answer: when the engine retries EXEC, the observer may have seen the value of EXEC's
	// own attempt.
	existed  func() bool
	observer *kv.Observer // It is nil if the key was not missing.
}

// broken reports whether an observer knows already that EXEC must abort. That EXEC need not reach the engine,
// where it would leave a register to collect. At a mere proposer, this collection would abort the next try.
func (w *watches) broken() bool {
	return w != nil && slices.ContainsFunc(w.keys, func(key string) bool {
		found := w.found[key]
		return found.observer != nil && found.observer.ExistedAfter(found.version)
	})
}

// asksObserversLate reports whether a call is an EXEC that asks the observers only as it is answered, because
// it changes nothing. It must end its batch, or they would take a later write of that batch for a conflict.
func (c *call) asksObserversLate() bool {
	t := c.transaction
	return t != nil && t.steps.watched != nil && len(t.steps.watched.observers) > 0 &&
		!slices.ContainsFunc(t.calls, func(one *call) bool { return one.command.write })
}

// still reports whether a key is unchanged. A key that is missing again may have been set and deleted since.
// Its version shows that to every process, until the engine forgets it. The observer shows it from then
// on.
func (w watched) still(cur current) bool {
	switch {
	case w.exists || cur.exists:
		return w.exists == cur.exists && w.version == cur.version
	case w.existed():
		return false
	default:
		return cur.version == 0 || cur.version == w.version
	}
}

func (c *call) watch() error {
	if c.multi != nil {
		return errWatch
	}
	if err := c.keeps(); err != nil {
		return err
	}
	keys := c.keyNames()
	slices.Sort(keys)
	keys = slices.Compact(keys)
	observers := c.observe(keys) // Before the read, so that no change falls between the two.
	oneKey := c.server.transactor == nil
	if oneKey && len(keys) > 1 {
		return errCrossSlot
	}
	return c.readAll(keys, func(all []current) error {
		switch {
		case oneKey && spreadOf(all[0].value) != 0:
			return errSpread
		case oneKey && c.watched != nil && c.watched.keys[0] != keys[0]:
			return errCrossSlot
		}
		return c.addWatches(keys, all, observers)
	})
}

// observe returns an observer for each key. They stop with the batch, except those that addWatches takes.
func (c *call) observe(keys []string) []*kv.Observer {
	observers := make([]*kv.Observer, len(keys))
	for i, key := range keys {
		observers[i] = c.server.config.Expiry.Observe(key)
	}
	c.batch.observers = append(c.batch.observers, observers)
	return observers
}

// addWatches watches more keys. A key that is watched already keeps its first version.
func (c *call) addWatches(keys []string, all []current, observers []*kv.Observer) error {
	if c.watched == nil {
		c.watched = &watches{found: map[string]watched{}}
	}
	w, limits := c.watched, &c.server.config.Limits
	for i, key := range keys {
		if _, twice := w.found[key]; twice {
			continue
		}
		if len(w.keys) == limits.Arguments || w.size+len(key) > limits.Request {
			return errWatches(limits)
		}
		w.keys, w.size = append(w.keys, key), w.size+len(key)
		found := watched{exists: all[i].exists, version: all[i].version}
		if !found.exists {
			observer, version := observers[i], found.version
			observers[i], found.observer = nil, observer
			w.observers = append(w.observers, observer)
			found.existed = sync.OnceValue(func() bool { return observer.ExistedAfter(version) })
		}
		w.found[key] = found
	}
	return c.ok()
}

func (c *call) unwatch() error {
	c.forgetWatches()
	return c.ok()
}

// forgetWatches ends the watches. Their observers run until the batch ends, because its EXEC asks them.
func (c *client) forgetWatches() {
	if c.watched != nil {
		c.batch.observers = append(c.batch.observers, c.watched.observers)
	}
	c.watched = nil
}

func (b *batch) stopObservers() {
	for _, observers := range b.observers {
		for _, o := range observers {
			if o != nil {
				o.Stop()
			}
		}
	}
	b.observers = nil
}
