package redis

import (
	"sync"
	"weak"
)

const (
	// indexedFrom is the least length of data whose index outlives a command. Shorter data is searched faster
	// than a command is carried out.
	indexedFrom = 4 << 10
	// indexesBytes bounds the indexes of a server. That is enough for about 6 million fields.
	indexesBytes = 32 << 20
	// perIndex is the memory of an index, beside its key and its table.
	perIndex = 256
)

// indexes keeps the indexes of hashes and sorted sets between reads. The bytes of an item never change, so an
// index holds for as long as the engine returns the same memory. An engine with its state in memory does so
// until the next change of the key. The zero value is ready, and safe for concurrent use.
type indexes struct {
	mu    sync.Mutex
	byKey map[string]keptIndex
	bytes int
}

type keptIndex struct {
	*index
	first  weak.Pointer[byte] // Of the data. It does not keep an old value in memory.
	length int
	cost   int // Its part of indexes.bytes.
}

// of returns the index of the data at a key, which may be a new one.
func (s *indexes) of(key string, data []byte) *index {
	if len(data) >= indexedFrom {
		s.mu.Lock()
		defer s.mu.Unlock()
		if kept := s.byKey[key]; kept.length == len(data) && kept.first.Value() == &data[0] {
			return kept.index
		}
	}
	return &index{}
}

// keep stores an index after a command has used it. To make room, it drops others at random.
func (s *indexes) keep(key string, data []byte, x *index) {
	cost := perIndex + len(key) + int(x.bytes.Load())
	if len(data) < indexedFrom || cost > indexesBytes {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if kept := s.byKey[key]; kept.index == x && kept.cost == cost {
		return
	}
	s.drop(key)
	for other := range s.byKey {
		if s.bytes+cost <= indexesBytes {
			break
		}
		s.drop(other)
	}
	if s.byKey == nil {
		s.byKey = map[string]keptIndex{}
	}
	s.byKey[key] = keptIndex{x, weak.Make(&data[0]), len(data), cost}
	s.bytes += cost
}

func (s *indexes) drop(key string) {
	s.bytes -= s.byKey[key].cost
	delete(s.byKey, key)
}
