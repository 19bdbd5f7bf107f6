package redis

// readHash reads the hash at the call's key.
func (c *call) readHash(then func(*hash) error) error {
	return c.read(func(cur current) error { return then(openHash(cur.value.Data)) })
}

func (c *call) hget() error {
	return c.readHash(func(h *hash) error { return c.found(h, c.args[1]) })
}

// found answers the value of a field, or null.
func (c *client) found(h *hash, name []byte) error {
	if i := h.find(name); i >= 0 {
		return c.bulk(h.fields[i].value)
	}
	return c.null()
}

// hmget adds up the values first, because a short request may name a long one many times.
func (c *call) hmget() error {
	return c.readHash(func(h *hash) error {
		size := 0
		for _, name := range c.args[1:] {
			if size += len(h.get(name)); !c.fits(size) {
				return nil
			}
		}
		c.array(len(c.args) - 1)
		for _, name := range c.args[1:] {
			_ = c.found(h, name)
		}
		return nil
	})
}

func (c *call) hgetAll() error {
	return c.readHash(func(h *hash) error {
		c.mapping(len(h.fields))
		for _, f := range h.fields {
			_ = c.bulk(f.name)
			_ = c.bulk(f.value)
		}
		return nil
	})
}

func (c *call) hkeys() error {
	return c.readHash(func(h *hash) error {
		c.array(len(h.fields))
		for _, f := range h.fields {
			_ = c.bulk(f.name)
		}
		return nil
	})
}

func (c *call) hvals() error {
	return c.readHash(func(h *hash) error {
		c.array(len(h.fields))
		for _, f := range h.fields {
			_ = c.bulk(f.value)
		}
		return nil
	})
}

func (c *call) hlen() error {
	return c.readHash(func(h *hash) error { return c.integer(int64(len(h.fields))) })
}

func (c *call) hexists() error {
	return c.readHash(func(h *hash) error { return c.boolean(h.find(c.args[1]) >= 0) })
}

func (c *call) hstrlen() error {
	return c.readHash(func(h *hash) error { return c.integer(int64(len(h.get(c.args[1])))) })
}

// hscan answers all fields at once, as Redis does for a small hash.
func (c *call) hscan() error {
	if _, ok := parseCursor(c.args[1]); !ok {
		return errCursor
	}
	return c.readHash(func(h *hash) error {
		var all [][]byte
		for _, f := range h.fields {
			all = append(all, f.name, f.value)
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
	c.array(len(fit))
	for _, b := range fit {
		_ = c.bulk(b)
	}
	return nil
}
