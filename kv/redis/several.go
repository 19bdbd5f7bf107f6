package redis

import (
	"bytes"

	"paxon/kv"
)

// These commands change several keys at once, and so need a kv.Transactor.

func (c *call) msetNX() error {
	if len(c.args)%2 != 0 {
		return errArity(c.command.name)
	}
	edits := c.puts()
	return c.changeAll(c.keyNames(), func(all []current) ([]edit, any) {
		if existing(all) > 0 {
			return nil, false
		}
		return edits, true
	}, c.whether)
}

func (c *call) rename() error   { return c.transfer(remove, true, c.done) }
func (c *call) renameNX() error { return c.transfer(remove, false, c.whether) }

// transfer puts the value of the first key at the second, with the rest of its lifetime. It keeps the first
// key, or removes it.
func (c *call) transfer(source editKind, replace bool, then func(told any) error) error {
	keys := c.keyNames()
	return c.changeAll(keys, func(all []current) ([]edit, any) {
		from := all[0]
		switch {
		case !from.exists && source == remove:
			return nil, errNoKey
		case !from.exists, keys[0] == keys[1], all[1].exists && !replace:
			return nil, false
		case !c.affords(len(from.value.Data)):
			return nil, errBusy
		}
		copied := kv.Value{Type: from.value.Type, TTL: from.left, Data: from.value.Data}
		return []edit{{kind: source}, {put, copied}}, true
	}, then)
}

func (c *call) copyKey() error {
	replace := false
	for args := c.args[2:]; len(args) > 0; args = args[1:] {
		switch option := upper(args[0]); {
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
	if bytes.Equal(c.keys[0], c.keys[1]) {
		return errSameKey
	}
	return c.transfer(keep, replace, c.whether)
}
