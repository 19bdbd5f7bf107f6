package untyped

import (
	"bufio"
	"bytes"
	"fmt"
	"hash/maphash"
	"reflect"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/zeebo/xxh3"
)

// A copy of each []byte would double the memory of a store. So an image copies only the first few MiB, and
// shares the rest with the machine. It sums the hashes of the slices while commands wait, and again as it
// writes them. If the sums differ, Apply has changed some bytes, and the image fails.

// byteUses has a byteUse for each type of maps.
var byteUses sync.Map //nolint:gochecknoglobals // MapImage has no receiver.

// ShareBytesAgain forgets that any image has failed by changed bytes. It is for tests.
func ShareBytesAgain() { byteUses.Clear() }

// byteUse is what all images of one type of maps have in common. A state may be spread over many such maps.
type byteUse struct {
	lent    atomic.Int64 // How much of pooledBytes the unwritten images hold.
	changed atomic.Bool  // An image has failed by changed bytes, so later images copy all their bytes.
}

const (
	// ownBytes are copied by each image, so that the image of a small state never fails.
	ownBytes = 128 << 10
	// pooledBytes are copied beyond that, by all unwritten images of one type of maps together.
	pooledBytes = 4 << 20
	// sliceBytes are counted for each copied slice, because an allocation takes time.
	sliceBytes = 256
	// pieceBytes is how much of a large slice is copied at a time as it is written.
	pieceBytes = 64 << 10
)

// extent is the address and the length of a slice that is not empty.
type extent struct {
	first  *byte
	length int
}

func extentOf(b []byte) extent { return extent{&b[0], len(b)} }

// byteSum adds up the hashes of slices, in any order.
type byteSum struct {
	seed maphash.Seed
	sum  uint64
}

// add includes the extent, so that two slices cannot swap their bytes unnoticed.
func (s *byteSum) add(b []byte, hash uint64) {
	type hashed struct {
		extent
		hash uint64
	}
	s.sum += maphash.Comparable(s.seed, hashed{extentOf(b), hash})
}

// noter sees the slices while commands wait.
type noter struct {
	byteSum
	use    *byteUse
	copied int
	shares bool   // Some slice is not copied.
	repay  func() // It gives back what the image has taken from the pool. Only one call counts.
}

func newNoter(m reflect.Type) *noter {
	use := remembered(&byteUses, m, func(reflect.Type) *byteUse { return &byteUse{} })
	n := &noter{seed: maphash.MakeSeed(), use: use}
	n.repay = sync.OnceFunc(func() { use.lent.Add(-borrowed(n.copied)) })
	return n
}

// borrowed returns how much an image takes from the pool to copy some bytes.
func borrowed(copied int) int64 { return int64(max(0, copied-ownBytes)) }

// reserve reports whether the image may copy further bytes, and counts them if so.
func (n *noter) reserve(size int) bool {
	more := borrowed(n.copied+size) - borrowed(n.copied)
	if more > 0 && n.use.lent.Load()+more > pooledBytes {
		return false
	}
	n.use.lent.Add(more)
	n.copied += size
	return true
}

// note is the plan of a slice of bytes.
func (n *noter) note(v reflect.Value) {
	if v.Len() == 0 {
		return
	}
	if n.reserve(v.Len() + sliceBytes) {
		v.SetBytes(bytes.Clone(v.Bytes()))
	} else {
		n.shares = true
	}
	n.add(v.Bytes(), xxh3.Hash(v.Bytes()))
}

// taker sees the slices as they are written. The hash and the writer get the same private copy, because a
// look at the original would miss bytes that Apply changes meanwhile, and then changes back.
type taker struct {
	*bufio.Writer
	byteSum
	direct  bool            // The encoder hands each slice to Write as it is.
	large   map[extent]bool // The slices of the present value that are left to Write.
	scratch []byte          // The copies of the others.
	piece   []byte
}

// take is the plan of a slice of bytes.
func (t *taker) take(v reflect.Value) {
	switch b := v.Bytes(); {
	case len(b) > pieceBytes && t.direct:
		t.large[extentOf(b)] = true
	case len(b) > 0:
		t.scratch = append(t.scratch, b...)
		v.SetBytes(t.scratch[len(t.scratch)-len(b):])
		t.add(b, xxh3.Hash(v.Bytes()))
	}
}

// Write copies a large slice piece by piece.
func (t *taker) Write(b []byte) (n int, err error) {
	if len(b) <= pieceBytes || !t.large[extentOf(b)] {
		return t.Writer.Write(b)
	}
	hash := xxh3.New()
	for piece := range slices.Chunk(b, pieceBytes) {
		t.piece = append(t.piece[:0], piece...)
		_, _ = hash.Write(t.piece) // A hash never fails.
		written, err := t.Writer.Write(t.piece)
		n += written
		if err != nil {
			return n, err
		}
	}
	t.add(b, hash.Sum64())
	return n, nil
}

// refuse fails an image whose bytes have changed, and makes the later ones of its type copy theirs.
func (u *byteUse) refuse(m reflect.Type) error {
	u.changed.Store(true)
	return fmt.Errorf("machine: bytes in a %v have changed in place while its snapshot was written: try "+
		"again, because this process copies them from now on; to save that memory, let Apply replace a "+
		"[]byte instead of changing it", m)
}
