package items

import (
	"cmp"
	"slices"
	"sync/atomic"

	"github.com/zeebo/xxh3"
)

// The place of a key is the beginning of its hash, and a cursor is a place. It has 53 bits, so it stays exact
// in a float64. The first bits choose the shard.
const (
	placeBits = 53
	shardBits = 12
)

// table is a hash table in shards, which are copied on write. So a snapshot takes microseconds, and a listing
// sorts only the shards that it returns keys of.
//
// Shards are not maps of Go. Those cost five cache misses for a key, and two objects for the collector.
type table struct {
	shards  [1 << shardBits]shard
	reading atomic.Int64 // Snapshots that are not released.
	warmed  uint64       // It keeps the compiler from dropping the loads of warm.
}

// shard has open addressing with linear probing. At most three quarters of its cells are used.
type shard struct {
	cells  []cell // A power of two of them, or none.
	used   int32
	frozen bool // A snapshot has captured these very cells.
}

func hashOf(key string) uint64 { return xxh3.HashString(key) }

func placeOf(hash uint64) uint64 { return hash >> (64 - placeBits) }

func (t *table) shardOf(hash uint64) *shard { return &t.shards[hash>>(64-shardBits)] }

// warm loads the cells of some entries into the cache, and then their keys. The misses of each loop overlap.
func (t *table) warm(entries []entry) {
	for i := range entries {
		if s := t.shardOf(entries[i].hash); s.used > 0 {
			t.warmed += s.cells[entries[i].hash&s.mask()].version
		}
	}
	for i := range entries {
		hash := entries[i].hash
		s := t.shardOf(hash)
		for at := hash; s.used > 0 && s.cells[at&s.mask()].used(); at++ {
			if c := &s.cells[at&s.mask()]; c.hash == hash && len(c.record) > 0 {
				t.warmed += uint64(c.record[0])
				break
			}
		}
	}
}

func (s *shard) mask() uint64 { return uint64(len(s.cells) - 1) }

// find returns the index of a key's cell, or of the free one that it would get.
func (s *shard) find(hash uint64, key string) uint64 {
	i := hash & s.mask()
	for s.cells[i].used() && (s.cells[i].hash != hash || s.cells[i].key() != key) {
		i = (i + 1) & s.mask()
	}
	return i
}

// get returns the cell of a key, or the zero cell.
func (t *table) get(hash uint64, key string) cell {
	s := t.shardOf(hash)
	if s.used == 0 {
		return cell{}
	}
	return s.cells[s.find(hash, key)]
}

// own returns the shard of a hash for writing.
func (t *table) own(hash uint64) *shard {
	s := t.shardOf(hash)
	if s.frozen && t.reading.Load() > 0 {
		s.cells = slices.Clone(s.cells)
	}
	s.frozen = false
	return s
}

// put stores a cell, and returns the one that its key had.
func (t *table) put(c cell) (old cell) {
	s := t.own(c.hash)
	if 4*int(s.used) >= 3*len(s.cells) {
		s.resize(max(4, 2*len(s.cells)))
	}
	i := s.find(c.hash, c.key())
	if old, s.cells[i] = s.cells[i], c; !old.used() {
		s.used++
	}
	return old
}

// remove frees the cell of a key that has one. Later cells move back, so that no search ends early.
func (t *table) remove(hash uint64, key string) {
	s := t.own(hash)
	free := s.find(hash, key)
	for i := (free + 1) & s.mask(); s.cells[i].used(); i = (i + 1) & s.mask() {
		if (i-s.cells[i].hash)&s.mask() >= (i-free)&s.mask() {
			s.cells[free], free = s.cells[i], i
		}
	}
	s.cells[free] = cell{}
	if s.used--; 8*int(s.used) < len(s.cells) && len(s.cells) > 4 {
		s.resize(len(s.cells) / 2)
	}
}

func (s *shard) resize(cells int) {
	old := s.cells
	s.cells = make([]cell, cells)
	for _, c := range old {
		if c.used() {
			s.cells[s.find(c.hash, c.key())] = c
		}
	}
}

// freeze returns the shards as they are. They stay so until release is called, on any goroutine.
func (t *table) freeze() (shards []shard, release func()) {
	t.reading.Add(1)
	for i := range t.shards {
		t.shards[i].frozen = true
	}
	return slices.Clone(t.shards[:]), func() { t.reading.Add(-1) }
}

// listBytes is about the most bytes of the keys of one list.
const listBytes = 1 << 20

// list returns count keys from a place on, or fewer long ones, and further ones that have the place of the
// last.
func (t *table) list(cursor uint64, count int) (keys []string, next uint64) {
	var found []cell
	i := cursor >> (placeBits - shardBits)
	for ; i < uint64(len(t.shards)) && len(found) < count; i++ {
		for _, c := range t.shards[i].cells {
			if c.exists && placeOf(c.hash) >= cursor {
				found = append(found, c)
			}
		}
	}
	slices.SortFunc(found, func(a, b cell) int { return cmp.Compare(a.hash, b.hash) })
	size := 0
	for n, c := range found {
		if (n >= count || size >= listBytes) && placeOf(c.hash) != placeOf(found[n-1].hash) {
			return keys, placeOf(c.hash)
		}
		size += int(c.keyBytes)
		keys = append(keys, string(c.record[:c.keyBytes])) // A copy does not keep the memory of the value.
	}
	if i >= uint64(len(t.shards)) {
		return keys, 0
	}
	return keys, i << (placeBits - shardBits)
}
