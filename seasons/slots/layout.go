package slots

import "fmt"

// Content names the arrangement of a region, with its version.
const Content = "slots 1"

const (
	wordSize = 8
	// lineSize is that of a cache line. Each owner has its top in one of its own.
	lineSize  = 64
	entrySize = 256
	pairSize  = 2 * entrySize
	// mostSlots bounds the table, which a process reads when it starts.
	mostSlots = 4096
)

// Layout says where things are in a region. It follows from the size and the number of owners.
type Layout struct {
	// Slots is the number of consecutive keys that an owner can hold. The table has at most an eighth of a
	// region.
	Slots uint64
	// MaxValue is the longest value in bytes: a quarter of an owner's heap.
	MaxValue uint64

	owners uint64
}

// Plan lays out a region of a size in bytes for a number of owners, at least 1.
func Plan(size uint64, owners int) (Layout, error) {
	l := Layout{owners: uint64(owners)}
	if least := 8 * l.rowSize(); size < least {
		return l, fmt.Errorf("%d bytes for %d processes: expected at least %d", size, owners, least)
	}
	l.Slots = min(mostSlots, size/8/l.rowSize())
	l.MaxValue = (size - l.row(l.Slots)) / l.owners / 4 &^ (lineSize - 1)
	return l, nil
}

func (l Layout) top(owner int) uint64 { return uint64(owner) * lineSize }

// rowSize is the length of the entries of all owners in one slot.
func (l Layout) rowSize() uint64 { return l.owners * pairSize }

func (l Layout) row(slot uint64) uint64 { return l.owners*lineSize + slot*l.rowSize() }

// entry is the offset of the entry with a sequence number.
func (l Layout) entry(slot uint64, owner int, sequence uint64) uint64 {
	return l.row(slot) + uint64(owner)*pairSize + sequence%2*entrySize
}

// heap is the offset of an owner's ring, which its spare areas follow.
func (l Layout) heap(owner int) uint64 { return l.row(l.Slots) + uint64(owner)*4*l.MaxValue }

func (l Layout) ringSize() uint64 { return 2 * l.MaxValue }

// spare is the offset in a heap of the spare area for the entry with a sequence number.
func (l Layout) spare(sequence uint64) uint64 { return l.ringSize() + sequence%2*l.MaxValue }
