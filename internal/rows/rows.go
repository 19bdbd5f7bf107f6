package rows

import (
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"paxon/node/memory"
	"paxon/process"
)

// Content is the memory.Layout.Content of a table, with the version of its format.
const Content = "table 1"

// Offsets in a row.
const (
	bellAt = 128
	beatAt = 136
	ringAt = 256
)

// Bounds of a ring. Its size is a multiple of MinRing.
const (
	MinRing = 4 << 10
	maxRing = 1 << 30
)

// Layout is that of a table whose rings have so many bytes each.
func Layout(cluster string, processes []process.ID, ring int) (memory.Layout, error) {
	if ring < MinRing || ring > maxRing || ring%MinRing != 0 {
		return memory.Layout{}, fmt.Errorf("rings of %d bytes: expected a multiple of 4 KiB, up to 1 GiB",
			ring)
	}
	return memory.Layout{
		Cluster: cluster, Content: Content, Processes: processes,
		Segments: 1, Size: uint64(len(processes)) * uint64(ringAt+ring),
	}, nil
}

// RingOf is the size of each ring in the largest table that fits into a segment. It is 0 if none does.
func RingOf(size uint64, processes int) int {
	return int(min(max(size/uint64(processes), ringAt)-ringAt, maxRing)) / MinRing * MinRing
}

// Rows implements process.Rows. One goroutine at a time may call those methods. All others are safe for
// concurrent use. None may be called after the set is closed.
type Rows struct {
	all     []process.ID
	rows    []row // By id, with gaps.
	self    process.ID
	own     *row
	others  []*atomic.Uint64 // Their bells.
	barrier memory.Barrier
}

type row struct {
	counters   [process.Counters]*atomic.Uint64
	bell, beat *atomic.Uint64
	ring       []byte
}

// New returns the rows of a set that a process has opened with Content.
func New(set *memory.Set, self process.ID) (*Rows, error) {
	l, segment := set.Layout(), set.Segment(0)
	stride := l.Size / uint64(len(l.Processes))
	if want, err := Layout(l.Cluster, l.Processes, RingOf(l.Size, len(l.Processes))); err != nil ||
		want.Size != l.Size || l.Segments != 1 {
		return nil, fmt.Errorf("%d segments of %d bytes are no table of %d processes: give the segments "+
			"of this cluster; format new ones only for a new cluster",
			l.Segments, l.Size, len(l.Processes))
	}
	r := &Rows{all: l.Processes, rows: make([]row, slices.Max(l.Processes)+1), self: self}
	for i, p := range l.Processes {
		at, row := uint64(i)*stride, &r.rows[p]
		for c := range row.counters {
			row.counters[c] = segment.Word(at + 8*uint64(c))
		}
		row.bell, row.beat = segment.Word(at+bellAt), segment.Word(at+beatAt)
		if row.ring = segment.Bytes(at+ringAt, stride-ringAt); p != self {
			r.others = append(r.others, row.bell)
		}
	}
	r.own = &r.rows[self]
	return r, nil
}

// Self is process.Rows.
func (r *Rows) Self() process.ID { return r.self }

// All is process.Rows.
func (r *Rows) All() []process.ID { return r.all }

// Size is process.Rows.
func (r *Rows) Size() int { return len(r.own.ring) }

// Store is process.Rows. It wakes the processes that sleep. Its load of their bells also keeps a later Write
// behind the store.
func (r *Rows) Store(counter int, v uint64) {
	r.own.counters[counter].Store(v)
	r.WakeOthers()
}

// Load is process.Rows.
func (r *Rows) Load(p process.ID, counter int) uint64 { return r.rows[p].counters[counter].Load() }

// Write is process.Rows.
func (r *Rows) Write(offset int, b []byte) { copy(r.own.ring[offset:], b) }

// Read is process.Rows.
func (r *Rows) Read(p process.ID, offset int, b []byte) {
	if copy(b, r.rows[p].ring[offset:]); p != r.self {
		r.barrier.Pass()
	}
}

// Beat is the heartbeat word of a process. This package gives it no meaning.
func (r *Rows) Beat(p process.ID) *atomic.Uint64 { return r.rows[p].beat }

// armed is a bell that must be rung. A futex sees one half of it, in either byte order.
const armed = 1<<32 | 1

// Arm makes the next Store of another process, or the next Wake, end a Sleep. The caller must look at the
// rows once more between Arm and Sleep.
func (r *Rows) Arm() { r.own.bell.Store(armed) }

// Sleep waits for the bell, but at most so long. It may return early.
func (r *Rows) Sleep(most time.Duration) { await(r.own.bell, most) }

// Wake ends a Sleep of this process.
func (r *Rows) Wake() { ring(r.own.bell) }

// WakeOthers ends the Sleep of all other processes.
func (r *Rows) WakeOthers() {
	for _, bell := range r.others {
		ring(bell)
	}
}

func ring(bell *atomic.Uint64) {
	if bell.Load() != 0 && bell.Swap(0) != 0 {
		wake(bell)
	}
}
