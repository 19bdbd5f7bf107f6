package redis

import (
	"iter"
	"maps"
	"slices"
	"strings"

	"paxon/kv"
)

// Joiner makes one item of each sorted set that is spread over several. A kv.Transactor has no spread sets,
// so items need this on their way from another engine. The zero value is ready.
type Joiner struct {
	sets  map[string]kv.Item // By key.
	parts map[string][]byte  // Their data, by key.
}

// Takes reports whether an item belongs to a spread set, and then keeps it for Joined.
func (j *Joiner) Takes(key string, item kv.Item) bool {
	if j.sets == nil {
		j.sets, j.parts = map[string]kv.Item{}, map[string][]byte{}
	}
	switch v, _ := kv.Decode(item.Value); { // An item of an unknown format stays as it is.
	case spreadOf(v) != 0:
		item.Value = slices.Clone(item.Value)
		j.sets[key] = item
	case v.Type == kv.SortedSetPart && strings.HasPrefix(key, partPrefix):
		j.parts[key] = slices.Clone(v.Data)
	default:
		return false
	}
	return true
}

// Joined yields the sets that were taken and have members, in the order of their keys. Each keeps the version
// that its key had.
func (j *Joiner) Joined() iter.Seq2[string, kv.Item] {
	return func(yield func(string, kv.Item) bool) {
		for _, key := range slices.Sorted(maps.Keys(j.sets)) {
			item := j.sets[key]
			head, _ := kv.Decode(item.Value) // Takes has decoded it.
			s := openCollection(head, nil)
			members := &hash{stored: s.fields}
			for part := range spread {
				for name, value := range openFields(j.parts[partKey(s.spread, part)], nil).all {
					if _, is := decodeScore(value); is {
						members.set(name, value)
					} else {
						members.remove(name)
					}
				}
			}
			item.Value = members.value(kv.SortedSet, 0).Encode()
			if members.size() > 0 && !yield(key, item) {
				return
			}
		}
	}
}

// IsSpread reports whether the value of an item is that of a sorted set which is spread over several items.
func IsSpread(value []byte) bool {
	v, _ := kv.Decode(value) // A value of an unknown format is no set.
	return spreadOf(v) != 0
}
