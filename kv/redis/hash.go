package redis

import (
	"bytes"
	"cmp"
	"slices"
)

// hash is a hash that a command changes: the stored fields, and those that the command has named.
type hash struct {
	stored fields
	named  []*field
	byName map[string]*field // The last one of named with each name.
	grown  int               // By how many bytes the changes make the data longer.
	added  int               // By how many fields.
}

// find returns the field with a name, which need not exist. It searches the stored fields once for each name.
func (h *hash) find(name []byte) *field {
	if f := h.byName[string(name)]; f != nil {
		return f
	}
	return h.add(h.stored.find(name))
}

func (h *hash) add(f field) *field {
	if h.byName == nil {
		h.byName = map[string]*field{}
	}
	h.byName[string(f.name)] = &f
	h.named = append(h.named, &f)
	return &f
}

// set sets a field, and reports whether it is new. A new field goes to the end.
func (h *hash) set(name, value []byte) bool {
	f := h.find(name)
	isNew := !f.exists
	if isNew && (f.from < f.to || f != h.named[len(h.named)-1]) {
		f = h.add(h.stored.missing(name))
	}
	h.grown -= f.size()
	f.value, f.exists = value, true
	h.grown += f.size()
	if isNew {
		h.added++
	}
	return isNew
}

// remove removes a field, and reports whether it was there.
func (h *hash) remove(name []byte) bool {
	f := h.find(name)
	was := f.exists
	h.grown -= f.size()
	f.value, f.exists = nil, false
	if was {
		h.added--
	}
	return was
}

// len returns the number of fields.
func (h *hash) len() int { return h.stored.len() + h.added }

// size returns the length of the data that encode returns after the head.
func (h *hash) size() int { return len(h.stored.data) + h.grown }

// encode returns a head and the data of the hash, in new memory. It copies the stored bytes between the named
// fields.
func (h *hash) encode(head []byte) []byte {
	stored := h.stored.data
	pieces := make([][]byte, 0, 2+2*len(h.named))
	pieces = append(pieces, head)
	slices.SortStableFunc(h.named, func(a, b *field) int { return cmp.Compare(a.from, b.from) })
	copied := 0
	for _, f := range h.named {
		pieces = append(pieces, stored[copied:f.from])
		copied = f.to
		if f.exists {
			pieces = append(pieces, appendBytes(appendBytes(nil, f.name), f.value))
		}
	}
	pieces = append(pieces, stored[copied:])
	return bytes.Join(pieces, nil) // Unlike make, it does not clear the memory first.
}

// changeHash applies f to the hash at the call's key. It returns whether it has changed the hash, and its
// result. The key is removed with its last field.
func (c *call) changeHash(f func(*hash) (changed bool, told any), then func(told any) error) error {
	return c.change(func(cur current) (edit, any) {
		h := cur.opened()
		changed, told := f(h)
		if !changed {
			return edit{}, told
		}
		return c.storing(cur, h), told
	}, then)
}

func (c *call) hset() error  { return c.setFields(c.number) }
func (c *call) hmset() error { return c.setFields(c.done) }

func (c *call) setFields(then func(told any) error) error {
	if len(c.args)%2 == 0 {
		return errArity(c.command.name)
	}
	return c.changeHash(func(h *hash) (bool, any) {
		before := h.added
		for pair := range slices.Chunk(c.args[1:], 2) {
			h.set(pair[0], pair[1])
		}
		return true, int64(h.added - before)
	}, then)
}

func (c *call) hsetNX() error {
	return c.changeHash(func(h *hash) (bool, any) {
		isNew := !h.find(c.args[1]).exists && h.set(c.args[1], c.args[2])
		return isNew, isNew
	}, c.whether)
}

func (c *call) hdel() error {
	return c.changeHash(func(h *hash) (bool, any) {
		n := count(c.args[1:], h.remove)
		return n > 0, n
	}, c.number)
}

// changeField gives the field that the call names the data that f returns, unless that is nil.
func (c *call) changeField(f func(old *field) (data []byte, told any), then func(told any) error) error {
	return c.changeHash(func(h *hash) (bool, any) {
		data, told := f(h.find(c.args[1]))
		if data != nil {
			h.set(c.args[1], data)
		}
		return data != nil, told
	}, then)
}

func (c *call) hincrBy() error {
	n, ok := parseInt(c.args[2])
	if !ok {
		return errInteger
	}
	return c.changeField(func(old *field) ([]byte, any) {
		return addInteger(old.value, old.exists, n, errHashInteger)
	}, c.number)
}

func (c *call) hincrByFloat() error {
	n, ok := parseFloat(c.args[2])
	if !ok {
		return errFloat
	}
	if n.IsInf() {
		return errNotFinite
	}
	return c.changeField(func(old *field) ([]byte, any) {
		return addFloat(old.value, old.exists, n, errHashFloat)
	}, c.data)
}
