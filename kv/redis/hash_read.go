package redis

// perField is the memory that a read takes for a field of a hash, or a member of a sorted set, that it holds.
const perField = 160

// readCollection is read for a hash or a sorted set.
func (c *call) readCollection(then func(collection) error) error {
	return c.read(func(cur current) error {
		data, x := cur.value.Data, cur.index
		if spreadOf(cur.value) != 0 && c.steps != nil {
			return errSpread
		}
		if x == nil {
			if err := c.needsBeside(data, 0); err != nil {
				return err
			}
			x = c.server.indexes.of(c.key, data)
			defer c.server.indexes.keep(c.key, data, x)
		}
		return then(openCollection(cur.value, x))
	})
}

// needsBeside borrows the memory for the data of a hash or a sorted set, and for more bytes. Short data needs
// none.
func (c *call) needsBeside(data []byte, more int) error {
	if len(data) <= ownAnswer/2 {
		return nil
	}
	return c.needs(len(data) + more)
}

// needsSearches borrows the memory to search for some names. Several may make a table of their own.
func (c *call) needsSearches(f fields, names [][]byte) error {
	if len(names) == 1 {
		return nil
	}
	return c.needsBeside(f.data, len(f.data))
}

func (c *call) hget() error {
	return c.readCollection(func(h collection) error { return c.found(h.find(c.args[1])) })
}

// found answers the value of a field, or null.
func (c *client) found(f field) error {
	if f.exists {
		return c.bulk(f.value)
	}
	return c.null()
}

// hmget adds up the values first, because a short request may name a long one many times.
func (c *call) hmget() error {
	return c.readCollection(func(h collection) error {
		names := c.args[1:]
		if err := c.needsSearches(h.fields, names); err != nil {
			return err
		}
		all := make([]field, len(names))
		size := 0
		for i, name := range names {
			all[i] = h.find(name)
			if size += len(all[i].value); !c.fits(size) {
				return nil
			}
		}
		return arrayOf(c.client, all, c.found)
	})
}

func (c *call) hgetAll() error { return c.allFields(c.mapping, true, true) }
func (c *call) hkeys() error   { return c.allFields(c.array, true, false) }
func (c *call) hvals() error   { return c.allFields(c.array, false, true) }

// allFields answers the names of all fields, their values, or both.
func (c *call) allFields(begin func(n int), names, values bool) error {
	return c.readCollection(func(h collection) error {
		begin(h.len())
		for name, value := range h.all {
			if names {
				_ = c.bulk(name)
			}
			if values {
				_ = c.bulk(value)
			}
		}
		return nil
	})
}

// cardinality is HLEN and ZCARD.
func (c *call) cardinality() error {
	return c.readCollection(func(s collection) error {
		if s.spread == 0 {
			return c.integer(int64(s.len()))
		}
		all := &selection{}
		return c.selectSpread(s, all, func() error { return c.integer(int64(all.count)) })
	})
}

func (c *call) hexists() error {
	return c.readCollection(func(h collection) error { return c.boolean(h.find(c.args[1]).exists) })
}

func (c *call) hstrlen() error {
	return c.readCollection(func(h collection) error {
		return c.integer(int64(len(h.find(c.args[1]).value)))
	})
}

// hscan answers all fields at once, as Redis does for a small hash.
func (c *call) hscan() error {
	if _, ok := parseCursor(c.args[1]); !ok {
		return errCursor
	}
	return c.readCollection(func(h collection) error {
		if err := c.needsBeside(h.data, perField*h.len()); err != nil {
			return err
		}
		var all [][]byte
		for name, value := range h.all {
			all = append(all, name, value)
		}
		return c.scanned(all)
	})
}

// scanned answers HSCAN or ZSCAN with the pairs whose name matches. Like Redis, it checks the options only
// if the key exists.
func (c *call) scanned(pairs [][]byte) error {
	o := scanOptions{pattern: "*"}
	if len(pairs) > 0 {
		var err error
		if o, err = parseScan(c.args[2:], false); err != nil {
			return err
		}
	}
	var fit [][]byte
	for i := 0; i < len(pairs); i += 2 {
		if is, err := c.matches(o.pattern, string(pairs[i])); err != nil {
			return err
		} else if is {
			fit = append(fit, pairs[i], pairs[i+1])
		}
	}
	c.array(2)
	_ = c.text("0")
	return arrayOf(c.client, fit, c.bulk)
}
