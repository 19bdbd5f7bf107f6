package redis

import (
	"cmp"
	"slices"
	"sync"

	"paxon/kv"
)

// read reads the value at the call's key, and then calls then with it.
func (c *call) read(then func(cur current) error) error {
	end := c.beginRead(c.key)
	c.then = func() error {
		cur, err := end()
		if err != nil {
			return err
		}
		if c.command.refuses(cur) {
			return errWrongType
		}
		return then(cur)
	}
	return nil
}

// refuses reports whether a value has another type than the command needs.
func (d *command) refuses(cur current) bool {
	return d.typed && cur.exists && cur.value.Type != d.holds
}

// beginRead begins a read of any key. It becomes a change if a command of the same batch may change the key,
// which keeps its place in the order. Otherwise all reads of the key share one.
func (c *call) beginRead(key string) (end func() (current, error)) {
	if s := c.steps; s != nil {
		i := s.add(c, []string{key}, nil)
		return func() (current, error) { return s.results[i].before, nil }
	}
	own := c.access != nil && key == c.key
	if own && !c.access.writes && c.access.read != nil {
		return c.access.read
	}
	ended := c.operate(c.server.reading([]string{key}, own && c.access.writes))
	end = func() (current, error) { return c.seen(key, ended(), 0) }
	if own {
		c.access.read = sync.OnceValues(end)
		return c.access.read
	}
	return end
}

// reading returns the step that reads some keys. It is a change on demand, or if the lifetime of a key is
// over. It then deletes such keys.
func (s *Server) reading(keys []string, asChange bool) kv.Step {
	if !asChange && !slices.ContainsFunc(keys, s.config.Expiry.Due) {
		return kv.Step{Keys: keys}
	}
	return kv.Step{Keys: keys, Change: func(items []kv.Item) ([]kv.Item, any) {
		for i, item := range items {
			items[i] = s.unlessExpired(keys[i], item)
		}
		return items, nil
	}}
}

// unlessExpired returns what a read leaves of an item: all of it, or nothing if its TTL has passed.
func (s *Server) unlessExpired(key string, item kv.Item) kv.Item {
	if s.config.Expiry.Expired(key, item) {
		return kv.Item{}
	}
	return item
}

// seen returns the value that a read has found at its i-th key. After a start, a read may begin before the
// process knows the item or the time. An overdue item is then deleted afterwards.
func (c *call) seen(key string, read kv.Outcome, i int) (current, error) {
	if read.Err != nil {
		return current{}, read.Err
	}
	s, item := c.server, read.Items[i]
	left := s.config.Expiry.Remaining(key, item)
	if !s.config.Expiry.Overdue(item) {
		return look(item, left)
	}
	c.waits()
	defer c.goesOn()
	deleting := func(item kv.Item) (kv.Item, any) { return s.unlessExpired(key, item), nil }
	after, _, err := s.config.Engine.Change(cmp.Or(c.extended, c.ctx), key, deleting)
	if err != nil || !after.Exists {
		return current{version: after.Version}, err
	}
	return look(item, left) // Another process has renewed the key in time, or has set it after the read.
}

// beginReads begins to read each key by itself. Its end calls see with the values, in their order.
func (c *call) beginReads(keys []string, see func(i int, cur current) error) (end func() error) {
	return c.beginEach(len(keys), func(i int) func() error {
		end := c.beginRead(keys[i])
		return func() error {
			cur, err := end()
			if err != nil {
				return err
			}
			return see(i, cur)
		}
	})
}

// readAll reads some keys at one moment, and then calls then with their values. Several keys need a
// kv.Transactor.
func (c *call) readAll(keys []string, then func([]current) error) error {
	end := c.operate(c.server.reading(keys, c.access != nil && c.access.writes))
	c.then = func() (err error) {
		read, all := end(), make([]current, len(keys))
		for i, key := range keys {
			if all[i], err = c.seen(key, read, i); err != nil {
				return err
			}
		}
		return then(all)
	}
	return nil
}

// readKeys reads the keys of the call, calls see with each value in turn, and then calls then. The values are
// of one moment, unless the command is split.
func (c *call) readKeys(see func(i int, cur current) error, then func() error) error {
	if !c.single && !c.together() {
		return c.after(c.beginReads(c.keyNames(), see), then)
	}
	whole := func(all []current) error {
		for i, cur := range all {
			if err := see(i, cur); err != nil {
				return err
			}
		}
		return then()
	}
	if c.single {
		return c.read(func(cur current) error { return whole(slices.Repeat([]current{cur}, len(c.keys))) })
	}
	return c.readAll(c.keyNames(), whole)
}
