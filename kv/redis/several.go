package redis

import (
	"slices"
	"strings"

	"paxon/kv"
)

// These commands change several keys at once, and so need a kv.Transactor.

// msetAll is MSET outside of a transaction. It needs no values, so it makes the items at once.
func (c *call) msetAll() (err error) {
	keys, next := c.keyNames(), make([]kv.Item, len(c.keys))
	for i := range next {
		value := kv.Value{Data: c.args[2*i+1]}
		if next[i], err = c.server.edited(kv.Item{}, false, edit{put, value}); err != nil {
			return err
		}
	}
	p, at := c.addStep(kv.Step{Keys: keys, Change: func([]kv.Item) ([]kv.Item, any) { return next, nil }})
	c.then = func() error {
		if o := c.awaitStep(p, at); o.Err != nil {
			return o.Err
		}
		return c.ok() // The values have no TTL, and the engine's Watch tells the expiry so.
	}
	return nil
}

func (c *call) msetNX() error {
	if len(c.args)%2 != 0 {
		return errArity(c.command.name)
	}
	edits := make([]edit, len(c.keys))
	for i := range edits {
		edits[i] = edit{put, kv.Value{Data: c.args[2*i+1]}}
	}
	return c.changeAll(c.keyNames(), func(all []current) ([]edit, any) {
		if slices.ContainsFunc(all, func(cur current) bool { return cur.exists }) {
			return nil, false
		}
		return edits, true
	}, c.did)
}

// did answers 1 if the result of a change is true, and otherwise 0.
func (c *call) did(told any) error { return c.boolean(told == true) }

func (c *call) delAll() error {
	keys := c.keyNames()
	slices.Sort(keys)
	keys = slices.Compact(keys)
	edits := slices.Repeat([]edit{{kind: remove}}, len(keys))
	return c.changeAll(keys, func(all []current) ([]edit, any) {
		n := int64(0)
		for _, cur := range all {
			if cur.exists {
				n++
			}
		}
		return edits, n
	}, func(told any) error { return c.number(kv.Item{}, told) })
}

// copied returns the edit that puts a value at another key, with the rest of its lifetime.
func copied(cur current) edit {
	return edit{put, kv.Value{Type: cur.value.Type, TTL: cur.left, Data: cur.value.Data}}
}

func (c *call) rename() error   { return c.move(true, func(any) error { return c.ok() }) }
func (c *call) renameNX() error { return c.move(false, c.did) }

func (c *call) move(replace bool, then func(told any) error) error {
	keys := c.keyNames()
	return c.changeAll(keys, func(all []current) ([]edit, any) {
		switch {
		case !all[0].exists:
			return nil, errNoKey
		case keys[0] == keys[1], all[1].exists && !replace:
			return nil, false
		case c.steps == nil && !c.affords(len(all[0].value.Data)):
			return nil, errBusy
		}
		return []edit{{kind: remove}, copied(all[0])}, true
	}, then)
}

func (c *call) copyKey() error {
	replace := false
	for args := c.args[2:]; len(args) > 0; args = args[1:] {
		switch option := strings.ToUpper(string(args[0])); {
		case option == "REPLACE":
			replace = true
		case option == "DB" && len(args) > 1:
			args = args[1:]
			if err := checkDatabase(args[0]); err != nil {
				return err
			}
		default:
			return errSyntax
		}
	}
	keys := c.keyNames()
	if keys[0] == keys[1] {
		return errSameKey
	}
	return c.changeAll(keys, func(all []current) ([]edit, any) {
		if !all[0].exists || all[1].exists && !replace {
			return nil, false
		}
		if c.steps == nil && !c.affords(len(all[0].value.Data)) {
			return nil, errBusy
		}
		return []edit{{}, copied(all[0])}, true
	}, c.did)
}
