package items

import (
	"cmp"
	"maps"
	"slices"
	"sync/atomic"

	"github.com/zeebo/xxh3"

	"paxon/kv"
)

// The place of a key is a hash, and a cursor is a place. It has 53 bits, so it stays exact in a float64. The
// first bits choose the shard.
const (
	placeBits = 53
	shardBits = 12
)

// table is a map in shards, which are copied on write. So a snapshot takes microseconds, and a listing sorts
// only the shards that it returns keys of.
type table struct {
	shards  [1 << shardBits]map[string]kv.Item
	frozen  [1 << shardBits]bool // A snapshot has captured this very map.
	reading atomic.Int64         // Snapshots that are not released.
}

func placeOf(key string) uint64 { return xxh3.HashString(key) >> (64 - placeBits) }

func shardOf(place uint64) uint64 { return place >> (placeBits - shardBits) }

func (t *table) get(key string) kv.Item { return t.shards[shardOf(placeOf(key))][key] }

// own returns the shard of a key for writing.
func (t *table) own(key string) map[string]kv.Item {
	i := shardOf(placeOf(key))
	switch {
	case t.shards[i] == nil:
		t.shards[i] = map[string]kv.Item{}
	case t.frozen[i] && t.reading.Load() > 0:
		t.shards[i] = maps.Clone(t.shards[i])
	}
	t.frozen[i] = false
	return t.shards[i]
}

func (t *table) remove(key string) {
	shard := t.own(key)
	if delete(shard, key); len(shard) == 0 {
		t.shards[shardOf(placeOf(key))] = nil // A map never shrinks.
	}
}

// freeze returns the shards as they are. They stay so until release is called, on any goroutine.
func (t *table) freeze() (shards []map[string]kv.Item, release func()) {
	t.reading.Add(1)
	for i := range t.frozen {
		t.frozen[i] = true
	}
	return slices.Clone(t.shards[:]), func() { t.reading.Add(-1) }
}

// list returns count keys from a place on, and further ones that have the place of the last.
func (t *table) list(cursor uint64, count int) (keys []string, next uint64) {
	type placed struct {
		place uint64
		key   string
	}
	var found []placed
	for i := shardOf(cursor); i < uint64(len(t.shards)) && len(found) <= count; i++ {
		for key, item := range t.shards[i] {
			if place := placeOf(key); item.Exists && place >= cursor {
				found = append(found, placed{place, key})
			}
		}
	}
	slices.SortFunc(found, func(a, b placed) int { return cmp.Compare(a.place, b.place) })
	for i, p := range found {
		if i >= count && p.place != found[i-1].place {
			return keys, p.place
		}
		keys = append(keys, p.key)
	}
	if len(found) > count { // The last ones share a place, and later shards may have more.
		return keys, (found[len(found)-1].place + 1) % (1 << placeBits)
	}
	return keys, 0
}
