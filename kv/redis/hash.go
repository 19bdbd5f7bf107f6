package redis

import (
	"bytes"
	"encoding/binary"
	"slices"
	"strconv"

	"paxon/kv"
)

// A hash is the value of one register, so each change writes all of it. Its data has the fields in the
// order in which they were set: for each the name and the value, each after its length as a varint.

// field is one of a hash.
type field struct {
	name, value []byte
	gone        bool
}

// hash is the value of a key that a command works on.
type hash struct {
	fields []field
	places map[string]int // By name, after some searches.
	found  int            // Searches so far.
}

// openHash reads a hash. It shares the memory of data.
func openHash(data []byte) *hash {
	h := &hash{fields: make([]field, 0, countFields(data)+1)}
	for len(data) > 0 {
		var f field
		f.name, data = cutBytes(data)
		f.value, data = cutBytes(data)
		h.fields = append(h.fields, f)
	}
	return h
}

func countFields(data []byte) (n int) {
	for ; len(data) > 0; n++ {
		_, data = cutBytes(data)
		_, data = cutBytes(data)
	}
	return n
}

// perField is the memory that a read takes for a field of a hash, or a member of a sorted set.
const perField = 160

// openBytes returns the memory that a read of a hash or a sorted set takes, or 0 for a short one.
func openBytes(v kv.Value) int {
	data := v.Data
	if len(data) <= ownAnswer/2 {
		return 0
	}
	if v.Type == kv.SortedSet {
		data = data[8:]
	}
	return len(data) + perField*countFields(data)
}

// cutBytes reads bytes that appendBytes wrote. If they are damaged, it returns what is there.
func cutBytes(data []byte) (b, rest []byte) {
	n, size := binary.Uvarint(data)
	if size <= 0 {
		return nil, nil
	}
	data = data[size:]
	n = min(n, uint64(len(data)))
	return data[:n:n], data[n:]
}

func appendBytes(data, b []byte) []byte {
	return append(binary.AppendUvarint(data, uint64(len(b))), b...)
}

// data encodes the hash.
func (h *hash) data() []byte {
	size := 0
	for _, f := range h.fields {
		size += len(f.name) + len(f.value) + 2*binary.MaxVarintLen32
	}
	data := make([]byte, 0, size)
	for _, f := range h.fields {
		if !f.gone {
			data = appendBytes(appendBytes(data, f.name), f.value)
		}
	}
	return data
}

// searches is how often a hash is searched from its beginning, before it gets an index.
const searches = 16

// find returns the place of a field, or -1.
func (h *hash) find(name []byte) int {
	if h.places == nil {
		if h.found++; h.found <= searches {
			return slices.IndexFunc(h.fields, func(f field) bool {
				return !f.gone && bytes.Equal(f.name, name)
			})
		}
		h.places = make(map[string]int, len(h.fields))
		for i, f := range h.fields {
			if !f.gone {
				h.places[string(f.name)] = i
			}
		}
	}
	if i, is := h.places[string(name)]; is {
		return i
	}
	return -1
}

// get returns the value of a field, or nil.
func (h *hash) get(name []byte) []byte {
	if i := h.find(name); i >= 0 {
		return h.fields[i].value
	}
	return nil
}

// set sets a field, and reports whether it is new.
func (h *hash) set(name, value []byte) bool {
	if i := h.find(name); i >= 0 {
		h.fields[i].value = value
		return false
	}
	if h.places != nil {
		h.places[string(name)] = len(h.fields)
	}
	h.fields = append(h.fields, field{name: name, value: value})
	return true
}

// remove removes a field, and reports whether it was there.
func (h *hash) remove(name []byte) bool {
	i := h.find(name)
	if i < 0 {
		return false
	}
	h.fields[i].gone = true
	delete(h.places, string(name))
	return true
}

// changeHash applies f to the hash at the call's key. Its result is that of f, or an error that says why
// nothing changes.
func (c *call) changeHash(f func(*hash) any, then func(kv.Item, any) error) error {
	return c.change(func(cur current) (edit, any) {
		h := openHash(cur.value.Data)
		result := f(h)
		return c.keeping(cur, kv.Value{Type: kv.Hash, Data: h.data()}), result
	}, then)
}

func (c *call) hset() error {
	if len(c.args)%2 == 0 {
		return errArity(c.command.name)
	}
	return c.changeHash(func(h *hash) any {
		n := int64(0)
		for pair := range slices.Chunk(c.args[1:], 2) {
			if h.set(pair[0], pair[1]) {
				n++
			}
		}
		return n
	}, func(item kv.Item, told any) error {
		if c.command.name == "hmset" {
			return c.ok()
		}
		return c.number(item, told)
	})
}

func (c *call) hsetNX() error {
	return c.change(func(cur current) (edit, any) {
		h := openHash(cur.value.Data)
		if h.find(c.args[1]) >= 0 {
			return edit{}, false
		}
		h.set(c.args[1], c.args[2])
		return c.keeping(cur, kv.Value{Type: kv.Hash, Data: h.data()}), true
	}, c.whether)
}

// hdel removes the key with its last field.
func (c *call) hdel() error {
	return c.change(func(cur current) (edit, any) {
		h := openHash(cur.value.Data)
		n := int64(0)
		for _, name := range c.args[1:] {
			if h.remove(name) {
				n++
			}
		}
		switch {
		case n == 0:
			return edit{}, n
		case int(n) == len(h.fields):
			return edit{kind: remove}, n
		}
		return c.keeping(cur, kv.Value{Type: kv.Hash, Data: h.data()}), n
	}, c.number)
}

func (c *call) hincrBy() error {
	n, ok := parseInt(c.args[2])
	if !ok {
		return errInteger
	}
	return c.changeHash(func(h *hash) any {
		var old int64
		if i := h.find(c.args[1]); i >= 0 {
			var ok bool
			if old, ok = parseInt(h.fields[i].value); !ok {
				return errHashInteger
			}
		}
		sum := old + n
		if (sum > old) != (n > 0) && n != 0 {
			return errOverflow
		}
		h.set(c.args[1], strconv.AppendInt(nil, sum, 10))
		return sum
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
	return c.changeHash(func(h *hash) any {
		old := newFloat()
		if i := h.find(c.args[1]); i >= 0 {
			var ok bool
			if old, ok = parseFloat(h.fields[i].value); !ok {
				return errHashFloat
			}
		}
		sum, err := addFloats(old, n)
		if err != nil {
			return err
		}
		data := appendFloat(sum)
		h.set(c.args[1], data)
		return data
	}, c.data)
}
