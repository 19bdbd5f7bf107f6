package redis

// watches are the keys of WATCH, each with its version at that time.
type watches struct {
	keys  []string
	found map[string]watched
	size  int // Bytes of the keys.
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
}

// still reports whether a key is unchanged. A key that did not exist may have been set and deleted since.
// Only an exact engine shows that, while it keeps the version of the deletion.
func (w watched) still(cur current, exact bool) bool {
	if !w.exists && !cur.exists && (!exact || cur.version == 0) {
		return true
	}
	return w.exists == cur.exists && w.version == cur.version
}

func (c *call) watch() error {
	if c.multi != nil {
		return errWatch
	}
	if err := c.keeps(); err != nil {
		return err
	}
	keys := c.keyNames()
	if c.server.transactor != nil {
		return c.readAll(keys, func(all []current) error { return c.addWatches(keys, all) })
	}
	for _, key := range keys {
		if key != keys[0] {
			return errCrossSlot
		}
	}
	c.key = keys[0]
	return c.read(func(cur current) error {
		switch {
		case spreadOf(cur.value) != 0:
			return errSpread
		case c.watched != nil && c.watched.keys[0] != c.key:
			return errCrossSlot
		}
		return c.addWatches(keys[:1], []current{cur})
	})
}

// addWatches watches more keys. A key that is watched already keeps its first version.
func (c *call) addWatches(keys []string, all []current) error {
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
		w.found[key] = watched{all[i].exists, all[i].version}
	}
	return c.ok()
}

func (c *call) unwatch() error {
	c.watched = nil
	return c.ok()
}
