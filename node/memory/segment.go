package memory

import (
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"sync/atomic"
	"unsafe"
)

// Segment is a file that is mapped into this process. Offsets count from the end of its header. Its methods
// are safe for concurrent use. Their results must not be used after Set.Close.
type Segment struct {
	header header
	path   string
	file   os.FileInfo
	mapped []byte
}

// openSegment maps a file. The error is a *CorruptError, a *MismatchError or one of the system.
func openSegment(path string) (s *Segment, err error) {
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }() // Nothing was written through it, and the mapping stays.
	s = &Segment{path: path}
	if s.file, err = f.Stat(); err != nil {
		return nil, err
	}
	beginning := make([]byte, permissionAt)
	n, err := f.ReadAt(beginning, 0)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	if s.header, err = parseHeader(path, beginning[:n]); err != nil {
		return nil, err
	}
	size := headerSize + s.header.Size
	if uint64(s.file.Size()) != size || size > math.MaxInt {
		return nil, &CorruptError{path, fmt.Sprintf("it has %d bytes, expected %d", s.file.Size(), size)}
	}
	if s.mapped, err = mapFile(f, int(size)); err != nil {
		return nil, fmt.Errorf("%s cannot be mapped: %w", path, err)
	}
	return s, nil
}

// Bytes returns a range of the segment itself, not a copy. Other processes may change it at any time.
func (s *Segment) Bytes(offset, length uint64) []byte {
	return s.mapped[headerSize:][offset : offset+length : offset+length]
}

// Word returns the word at an offset, which must be a multiple of 8. Operations on words are sequentially
// consistent among all processes. A process that loads a word sees all bytes written before it was stored.
func (s *Segment) Word(offset uint64) *atomic.Uint64 {
	if offset%8 != 0 {
		panic(fmt.Sprintf("memory: a word at offset %d: expected a multiple of 8", offset))
	}
	return word(s.Bytes(offset, 8))
}

func word(b []byte) *atomic.Uint64 { return (*atomic.Uint64)(unsafe.Pointer(unsafe.SliceData(b))) }

// Permission is the highest epoch that any process has passed to Revoke.
func (s *Segment) Permission() uint64 { return word(s.mapped[permissionAt:]).Load() }

// Revoke raises the permission to an epoch, unless it is higher. It returns the permission.
func (s *Segment) Revoke(epoch uint64) uint64 {
	for w := word(s.mapped[permissionAt:]); ; {
		if old := w.Load(); old >= epoch || w.CompareAndSwap(old, epoch) {
			return max(old, epoch)
		}
	}
}

// Barrier orders accesses to segments. The zero value is ready for use. A goroutine should have its own.
type Barrier struct{ word atomic.Uint32 }

// Pass makes all earlier loads and stores of the caller take effect before all later ones. Without it, a load
// may overtake a copy into Bytes.
func (b *Barrier) Pass() {
	b.word.Store(0)
	b.word.Load() // On arm64 a store alone does not hold back later loads.
}
