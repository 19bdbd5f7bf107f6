package kv

import (
	"hash/maphash"
	"sync/atomic"
)

// shortItem is the most bytes of an item whose length is not kept.
const shortItem = 1 << 10

// lengths has the lengths of long items, by the hash of the key. The lock of the Expiry guards the map.
type lengths struct {
	seed maphash.Seed
	of   map[uint64]int
	// counts has how many hashes of the map end in some bits. Most short items need no lock for that reason.
	counts [1 << 12]atomic.Int32
}

func (l *lengths) find(key string) (hash uint64, count *atomic.Int32) {
	hash = maphash.String(l.seed, key)
	return hash, &l.counts[hash%uint64(len(l.counts))]
}

func (l *lengths) note(key string, bytes int) {
	if bytes <= shortItem && len(l.of) == 0 {
		return
	}
	hash, count := l.find(key)
	before := len(l.of)
	if bytes > shortItem {
		l.of[hash] = bytes
	} else if count.Load() > 0 {
		delete(l.of, hash)
	}
	count.Add(int32(len(l.of) - before))
}

// Bytes returns the length of the item that this process has last seen at a key, or 0 for one of up to 1 KiB.
// A server reserves memory by it before a command begins.
func (x *Expiry) Bytes(key string) int {
	hash, count := x.lengths.find(key)
	if count.Load() == 0 {
		return 0
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	return x.lengths.of[hash]
}
