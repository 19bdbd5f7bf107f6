package redis

import (
	"slices"
	"strings"

	"paxon/kv"
)

func (c *call) get() error {
	return c.read(c.value)
}

func (c *call) strlen() error {
	return c.read(func(cur current) error { return c.integer(int64(len(cur.value.Data))) })
}

// setOptions are the options of SET, which follow the key and the value.
type setOptions struct {
	nx, xx, get bool
	when        condition
	lifetime    lifetime
}

// parseSet parses the options. Like Redis, it checks their names before the number of a lifetime.
func parseSet(args [][]byte) (setOptions, error) {
	var o setOptions
	for len(args) > 0 {
		n, err := o.when.take(args)
		if err != nil {
			return o, err
		}
		if n == 0 {
			n = o.lifetime.take(args, setLifetimes)
		}
		if n == 0 {
			n = 1
			switch strings.ToUpper(string(args[0])) {
			case "NX":
				o.nx = true
			case "XX":
				o.xx = true
			case "GET":
				o.get = true
			default:
				return o, errSyntax
			}
		}
		if o.nx && o.xx || (o.nx || o.xx) && o.when.option != "" {
			return o, errSyntax
		}
		args = args[n:]
	}
	return o, o.lifetime.resolve("set")
}

// setResult is the value that a SET has found, and whether it has set the key.
type setResult struct {
	before current
	done   bool
}

func (c *call) set() error {
	o, err := parseSet(c.args[2:])
	if err != nil {
		return err
	}
	c.blind = !o.nx && !o.xx && !o.get && o.when.option == "" && o.lifetime.option != "KEEPTTL" &&
		!o.lifetime.past
	return c.change(func(cur current) (edit, any) {
		if o.when.refuses(cur) || o.get && cur.exists && cur.value.Type != kv.String {
			return edit{}, errWrongType
		}
		if o.nx && cur.exists || o.xx && !cur.exists || !o.when.holds(cur) {
			return edit{}, setResult{cur, false}
		}
		return o.lifetime.put(c, cur, c.args[1]), setResult{cur, true}
	}, func(_ kv.Item, told any) error {
		r, _ := told.(setResult)
		switch {
		case o.get:
			return c.value(r.before)
		case r.done:
			return c.ok()
		default:
			return c.null()
		}
	})
}

func (c *call) setNX() error {
	return c.change(func(cur current) (edit, any) {
		if cur.exists {
			return edit{}, false
		}
		return edit{put, kv.Value{Data: c.args[1]}}, true
	}, c.whether)
}

func (c *call) setEX() error  { return c.setFor("EX") }
func (c *call) psetEX() error { return c.setFor("PX") }

func (c *call) setFor(option string) error {
	l := lifetime{option: option, given: c.args[1]}
	if err := l.resolve(c.command.name); err != nil {
		return err
	}
	c.blind = true
	return c.change(putting(c.args[2], l.ttl), func(kv.Item, any) error { return c.ok() })
}

func (c *call) getSet() error { return c.change(putting(c.args[1], 0), c.before) }

func (c *call) getDel() error { return c.change(removing, c.before) }

// mget answers null for a value of another type. It fails as soon as the values exceed the limit of an
// answer.
func (c *call) mget() error {
	found := make([]current, len(c.args))
	size, limit := 0, c.server.config.Limits.Answer
	read := c.reader()
	return c.each(len(c.args), func(i int) func() error {
		end := read(i)
		return func() error {
			cur, err := end()
			if err != nil {
				return err
			}
			if size += len(cur.value.Data); size > limit {
				return errAnswer(limit)
			}
			if cur.value.Type == kv.String {
				found[i] = cur
			}
			return c.needs(size)
		}
	}, func() error {
		c.array(len(found))
		for _, cur := range found {
			_ = c.value(cur)
		}
		return nil
	})
}

// mset lets the last value count if a key is given twice.
func (c *call) mset() error {
	if len(c.args)%2 != 0 {
		return errArity(c.command.name)
	}
	if c.blind = true; c.together() {
		return c.msetAll()
	}
	values := map[string][]byte{}
	var keys []string
	for pair := range slices.Chunk(c.args, 2) {
		key := string(pair[0])
		if _, twice := values[key]; !twice {
			keys = append(keys, key)
		}
		values[key] = pair[1]
	}
	return c.each(len(keys), func(i int) func() error {
		return c.beginOnly(keys[i], putting(values[keys[i]], 0))
	}, c.ok)
}
