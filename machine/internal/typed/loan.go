package typed

import (
	"bytes"
	"fmt"
	"reflect"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"unsafe"

	"github.com/zeebo/xxh3"
)

// A copy of each []byte would double the memory of a store. So a snapshot copies only the first few MiB of a
// map, and borrows the rest from the machine. It sums the hashes of the slices while commands wait, and again
// as it writes them. If the sums differ, Apply has changed some bytes, and the snapshot fails.
const (
	// ownBytes are copied for each map, so that the snapshot of a small state never fails.
	ownBytes = 128 << 10
	// pooledBytes are copied beyond that, for all unwritten maps of one type together.
	pooledBytes = 4 << 20
	// sliceBytes are counted for each copied slice, because an allocation takes time.
	sliceBytes = 256
)

// lenders has a lender for each type.
var lenders sync.Map //nolint:gochecknoglobals // MapImage has no receiver.

// ShareBytesAgain forgets that any snapshot has failed by changed bytes. It is for tests.
func ShareBytesAgain() { lenders.Clear() }

// lender is what all loans of one type have in common. A state may be spread over many maps of that type.
type lender struct {
	t       reflect.Type
	pooled  atomic.Int64 // How much of pooledBytes the unwritten snapshots hold.
	changed atomic.Bool  // A snapshot has failed by changed bytes, so later ones copy all their bytes.
}

// loan covers the bytes in one map of the state, or in a state that has only lists.
type loan struct {
	*lender
	of      *shape // That of the values which it covers.
	values  run
	length  int
	copied  int
	borrows bool // Some slice is not copied.
	sum     uint64
	repay   func() // It gives back what the loan has taken from the pool. Only one call counts.
}

// isTree reports whether a type has only flat values, structs and lists, and does not contain itself. A walk
// then meets each of its slices exactly once. A program is also unlikely to change such values in place.
func (s *shape) isTree(outer ...*shape) bool {
	if s.flat {
		return true
	}
	plain := s.plain()
	lists := plain.kind == kindSlice || plain.kind == kindArray
	if s.kind == kindCoded {
		return lists && plain.elem.flat
	}
	if !lists && s.kind != kindStruct || slices.Contains(outer, s) {
		return false
	}
	branches := func(part *shape) bool { return !part.isTree(append(outer, s)...) }
	return !slices.ContainsFunc(s.parts(), branches)
}

// newLoan returns nil if the bytes in the elements of a map or a pointer must be copied.
func newLoan(s *shape, values run, length int) *loan {
	if s.elem.flat || s.key != nil && !s.key.flat || !s.elem.isTree() {
		return nil
	}
	known, _ := lenders.LoadOrStore(s.t, &lender{t: s.t})
	from, _ := known.(*lender)
	if from.changed.Load() {
		return nil
	}
	return &loan{lender: from, of: s.elem, values: values, length: length}
}

func fromPool(copied int) int64 { return int64(max(0, copied-ownBytes)) }

// take copies or borrows a slice of bytes that is not empty.
func (l *loan) take(b *[]byte) (borrowed bool) {
	copied := l.copied + len(*b) + sliceBytes
	more := fromPool(copied) - fromPool(l.copied)
	borrowed = more > 0 && l.pooled.Load()+more > pooledBytes
	if borrowed {
		l.borrows = true
	} else {
		l.pooled.Add(more)
		l.copied = copied
		*b = bytes.Clone(*b)
	}
	l.sum += termOf(*b, xxh3.Hash(*b))
	return borrowed
}

// noteBorrowed adds the spans of the borrowed slices. They keep their addresses, so commands need not wait
// for this. It also adds the memory of the copied ones, which overlaps nothing.
func (c *capture) noteBorrowed(l *loan) {
	for i := 0; l.borrows && i < l.length; i++ {
		c.noteBytes(l.of, l.values.at(i))
	}
}

func (c *capture) noteBytes(s *shape, v reflect.Value) {
	switch {
	case s.flat, s.kind == kindCoded:
	case s.kind == kindStruct:
		for _, f := range s.fields {
			c.noteBytes(f.shape, f.of(v))
		}
	case !s.lent:
		for i := 0; !s.elem.flat && i < v.Len(); i++ {
			c.noteBytes(s.elem, v.Index(i))
		}
	case v.Len() > 0:
		c.note(s, v.Pointer(), v)
	}
}

// termOf includes the address, so that two slices cannot swap their bytes unnoticed.
func termOf(b []byte, hash uint64) uint64 { return mix(hash, uint64(uintptr(unsafe.Pointer(&b[0])))) }

// close ends the taking. A snapshot may never be written, so the garbage collector repays too.
func (l *loan) close() {
	from, taken := l.lender, fromPool(l.copied)
	l.repay = sync.OnceFunc(func() { from.pooled.Add(-taken) })
	runtime.AddCleanup(l, func(repay func()) { repay() }, l.repay)
}

// audit sums the slices of a loan as a later walk meets them.
type audit struct {
	loan *loan // It is nil unless the walk is within a loan that borrows.
	sum  uint64
}

func (a *audit) covers(s *shape) bool { return a.loan != nil && s.lent }

// begin does nothing for nil. Loans do not nest.
func (a *audit) begin(l *loan) {
	if l != nil && l.borrows {
		a.loan, a.sum = l, 0
	}
}

func (a *audit) finish(l *loan) {
	if l == nil || l != a.loan {
		return
	}
	a.loan = nil
	if a.sum != l.sum {
		l.changed.Store(true)
		check(fmt.Errorf("machine: bytes in a %v have changed in place while its snapshot was written: try "+
			"again, because this process copies them from now on; to save that memory, let Apply replace a "+
			"[]byte instead of changing it", l.t))
	}
}
