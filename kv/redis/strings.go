package redis

import "paxon/kv"

func (c *call) get() error { return c.read(c.value) }

func (c *call) strlen() error {
	return c.read(func(cur current) error { return c.integer(int64(len(cur.value.Data))) })
}

// setOptions are the options of SET, which follow the key and the value.
type setOptions struct {
	flags
	when     condition
	lifetime lifetime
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
		if n == 0 && o.set(args[0], "NX", "XX", "GET") {
			n = 1
		}
		if n == 0 || o.nx && o.xx || (o.nx || o.xx) && o.when.option != "" {
			return o, errSyntax
		}
		args = args[n:]
	}
	return o, o.lifetime.resolve("set")
}

func (c *call) set() error {
	o, err := parseSet(c.args[2:])
	if err != nil {
		return err
	}
	if o.get {
		return c.store(o, c.args[1], c.before)
	}
	return c.store(o, c.args[1], func(done any) error {
		if done != true {
			return c.null()
		}
		return c.ok()
	})
}

// store is SET with its options. Its result is whether it has set the key, or with GET the value before.
func (c *call) store(o setOptions, data []byte, then func(told any) error) error {
	c.blind = o.flags == flags{} && o.when.option == "" && o.lifetime.option != "KEEPTTL" && !o.lifetime.past
	return c.change(func(cur current) (e edit, told any) {
		if o.when.refuses(cur) || o.get && cur.exists && cur.value.Type != kv.String {
			return e, errWrongType
		}
		barred := o.nx && cur.exists || o.xx && !cur.exists || !o.when.holds(cur)
		if !barred {
			e = o.lifetime.put(cur, data)
		}
		if o.get {
			return e, cur
		}
		return e, !barred
	}, then)
}

func (c *call) setNX() error  { return c.store(setOptions{nx: true}, c.args[1], c.whether) }
func (c *call) getSet() error { return c.store(setOptions{get: true}, c.args[1], c.before) }
func (c *call) setEX() error  { return c.setFor("EX") }
func (c *call) psetEX() error { return c.setFor("PX") }

func (c *call) setFor(option string) error {
	l := lifetime{option: option, given: c.args[1]}
	if err := l.resolve(c.command.name); err != nil {
		return err
	}
	return c.store(setOptions{lifetime: l}, c.args[2], c.done)
}

func (c *call) getDel() error {
	return c.change(func(cur current) (edit, any) { return edit{kind: remove}, cur }, c.before)
}

// mget answers null for a value of another type. It fails as soon as the values exceed the limit of an
// answer.
func (c *call) mget() error {
	found := make([]current, len(c.args))
	size, limit := 0, c.server.config.Limits.Answer
	return c.readKeys(func(i int, cur current) error {
		if size += len(cur.value.Data); size > limit {
			return errAnswer(limit)
		}
		if cur.value.Type == kv.String {
			found[i] = cur
		}
		return c.needs(size)
	}, func() error { return arrayOf(c.client, found, c.value) })
}

func (c *call) mset() error {
	if len(c.args)%2 != 0 {
		return errArity(c.command.name)
	}
	c.blind = true
	return c.replace(c.keyNames(), c.puts(), func(int64) error { return c.ok() })
}

// puts returns the edits of a command whose arguments are keys and values in turn.
func (c *call) puts() []edit {
	edits := make([]edit, len(c.keys))
	for i := range edits {
		edits[i] = edit{put, kv.Value{Data: c.args[2*i+1]}}
	}
	return edits
}
