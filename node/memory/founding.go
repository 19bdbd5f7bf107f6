package memory

import (
	"hash/fnv"
	"slices"
	"sync/atomic"

	"paxon/process"
)

// The header of each segment records how its cluster has begun, in the words that follow the permission. They
// are zero after Format.
const (
	originAt = permissionAt + 8
	// usersAt has a bit for each process, in the order of Layout.Processes.
	usersAt   = originAt + 8
	usersBits = 8 * (headerSize - usersAt)
)

// Enter records that a process uses the segments.
func (s *Set) Enter(p process.ID) {
	at, bit := s.userBit(p)
	for _, w := range s.headerWords(at) {
		w.Or(bit)
	}
}

// Entered reports whether Enter was called for a process, by any program that has mapped the segments.
func (s *Set) Entered(p process.ID) bool {
	at, bit := s.userBit(p)
	return slices.ContainsFunc(s.headerWords(at), func(w *atomic.Uint64) bool { return w.Load()&bit != 0 })
}

// Entered is Set.Entered for c.Process, or the error of Open. It locks nothing.
func Entered(c Config) (bool, error) {
	s, err := openUnlocked(c)
	if err != nil {
		return false, err
	}
	return s.Entered(c.Process), s.Close()
}

// userBit returns the offset of the word with the bit of a process, and that bit.
func (s *Set) userBit(p process.ID) (at int, bit uint64) {
	i := slices.Index(s.header.Processes, p) % usersBits
	return usersAt + i/64*8, 1 << (i % 64)
}

// Claim records what the cluster has begun on, unless a process has done so. It reports whether the segments
// have this origin. They keep only a hash of it.
func (s *Set) Claim(origin string) bool {
	hash := fnv.New64a()
	_, _ = hash.Write([]byte(origin)) // It never fails.
	sum := hash.Sum64() | 1
	for _, w := range s.headerWords(originAt) {
		if !w.CompareAndSwap(0, sum) && w.Load() != sum {
			return false
		}
	}
	return true
}

// headerWords returns the word at an offset of each mapped segment's header.
func (s *Set) headerWords(at int) (words []*atomic.Uint64) {
	for _, segment := range s.segments {
		if segment != nil {
			words = append(words, word(segment.mapped[at:]))
		}
	}
	return words
}
