package sim

import (
	"cmp"
	"iter"
	"maps"
	"slices"
	"time"

	"paxon/process"
	"paxon/register"
)

// Disks are simulated disks that the processes share. They fail independently of the processes,
// and what they hold survives.
type Disks struct {
	world *World
	// latency decides how long an operation on a disk takes.
	latency func(disk int) time.Duration
	count   int // Those that the processes begin with.
	disks   []*sharedDisk
	sharing map[process.ID]process.Sharing // What each process has told last.
}

// sharedDisk is one of the disks.
type sharedDisk struct {
	gone   bool
	lost   bool                                      // It never comes back.
	blocks map[uint64][]process.Block[register.Copy] // By key, in ascending order of their owners.
	floors []uint64                                  // By ID − 1: what each process has forgotten.
	fences []uint64                                  // By ID − 1: below it, a block of each may be missing.
	queues []diskQueue                               // By ID − 1.
	region *region                                   // Nil until the disk is used as memory.
}

// diskQueue is what one process has asked of one disk, in the order in which it happens.
type diskQueue struct {
	pending []*diskOperation
	last    time.Duration // When the last pending operation will be due.
}

// writes lists the writes in flight.
func (q *diskQueue) writes() (writes []*diskOperation) {
	for _, o := range q.pending {
		if o.writes() {
			writes = append(writes, o)
		}
	}
	return writes
}

// diskOperation is one request of a process; a write has a block, or a change of the memory.
type diskOperation struct {
	key       uint64
	block     *register.Copy
	change    func()
	done      func(blocks []process.Block[register.Copy])
	asked     time.Duration
	due       bool
	cancelled bool
}

func (o *diskOperation) writes() bool { return o.block != nil || o.change != nil }

// NewDisks makes empty disks for the processes of a world, and latency says how long operations
// on each of them take.
func NewDisks(w *World, count int, latency func(disk int) time.Duration) *Disks {
	d := &Disks{world: w, latency: latency, count: count, sharing: map[process.ID]process.Sharing{}}
	for disk := range count {
		d.at(disk)
	}
	return d
}

// at returns a disk. Those that edits add are there as soon as they are named.
func (d *Disks) at(disk int) *sharedDisk {
	for w := d.world; len(d.disks) <= disk; {
		d.disks = append(d.disks, &sharedDisk{
			blocks: map[uint64][]process.Block[register.Copy]{},
			fences: make([]uint64, len(w.all)),
			floors: make([]uint64, len(w.all)), queues: make([]diskQueue, len(w.all)),
		})
	}
	return d.disks[disk]
}

// Vanish takes a disk away, or gives it back with its blocks. Operations wait while it is gone.
func (d *Disks) Vanish(disk int, gone bool) {
	s := d.at(disk)
	s.gone = gone || s.lost
	if s.gone {
		d.world.Marks.Make(DiskGone)
	}
	for _, p := range d.world.all {
		if h := d.world.Host(p); !s.gone && h.up {
			h.later(0, func() { d.proceed(p, s) })
			d.world.events.agenda.disk(DiskReturn, disk+1, nil)
		}
	}
}

// Lose takes a disk away for good.
func (d *Disks) Lose(disk int) {
	d.at(disk).lost = true
	d.Vanish(disk, true)
}

// Fenced says whether some disk may have dropped a block of this key or a later one.
func (d *Disks) Fenced(key uint64) bool {
	return slices.ContainsFunc(d.disks, func(s *sharedDisk) bool { return slices.Max(s.fences) > key })
}

// Gone says whether a disk is away.
func (d *Disks) Gone(disk int) bool { return d.at(disk).gone }

// Blocks lists the blocks on a disk, by key and owner.
func (d *Disks) Blocks(disk int) iter.Seq2[uint64, process.Block[register.Copy]] {
	return func(yield func(uint64, process.Block[register.Copy]) bool) {
		blocks := d.at(disk).blocks
		for _, key := range slices.Sorted(maps.Keys(blocks)) {
			for _, block := range blocks[key] {
				if !yield(key, block) {
					return
				}
			}
		}
	}
}

// Of gives the disks as the present incarnation of a process sees them.
func (d *Disks) Of(h *Host) process.Disks[register.Copy] { return hostDisks{d, h} }

type hostDisks struct {
	*Disks
	host *Host
}

// Count is process.Disks.
func (d hostDisks) Count() int { return d.count }

// Write is process.Disks.
func (d hostDisks) Write(
	disk int, key uint64, block register.Copy, done func(),
) (cancel func()) {
	p, w := d.host.id, d.world
	w.messages++
	id := w.messages
	if w.Trace != nil {
		w.Trace.Event(w.now, TraceEvent{
			Event: "write", Process: p, Message: id, Disk: disk + 1, Key: key, Text: text(block),
		})
	}
	return d.ask(disk, &diskOperation{
		key: key, block: &block,
		done: func([]process.Block[register.Copy]) {
			w.Trace.Event(w.now, TraceEvent{
				Event: "written", Process: p, Message: id, Disk: disk + 1, Key: key,
			})
			done()
		},
	})
}

// Read is process.Disks.
func (d hostDisks) Read(
	disk int, key uint64, done func(blocks []process.Block[register.Copy]),
) (cancel func()) {
	p, marks := d.host.id, d.world.Marks
	if marks == nil {
		return d.ask(disk, &diskOperation{key: key, done: done})
	}
	return d.ask(disk, &diskOperation{key: key, done: func(blocks []process.Block[register.Copy]) {
		own := slices.ContainsFunc(blocks, func(b process.Block[register.Copy]) bool {
			return b.Owner == p
		})
		if len(blocks) > 0 && !own {
			marks.Make(OthersFound)
		}
		done(blocks)
	}})
}

// Fails is process.Diagnoser. A process notices a disk that is gone when an operation has hung there.
func (d hostDisks) Fails(disk int) bool {
	s := d.at(disk)
	pending := s.queues[d.host.id-1].pending
	return s.gone && d.world.has(diagnosed) && len(pending) > 0 && d.world.now-pending[0].asked > hanging
}

// Share is process.Sharer.
func (d hostDisks) Share(s process.Sharing) { d.sharing[d.host.id] = s }

// Forget is process.Disks. The blocks of all owners go at once. Without Share, all processes are founders.
func (d hostDisks) Forget(below uint64) {
	sharing, told := d.sharing[d.host.id]
	if !told {
		sharing.Processes = d.world.all
	}
	for disk := range max(d.count, len(sharing.Disks)) {
		s := d.at(disk)
		s.floors[d.host.id-1] = below
		floor := below
		for _, p := range sharing.Processes {
			floor = min(floor, s.floors[p-1])
		}
		maps.DeleteFunc(s.blocks, func(key uint64, blocks []process.Block[register.Copy]) bool {
			if key < floor && sharing.Changed {
				for _, b := range blocks {
					s.fences[b.Owner-1] = max(s.fences[b.Owner-1], key+1)
				}
			}
			return key < floor
		})
	}
}

// Drop is process.Dropper. A disk that is gone keeps its blocks until the next call.
func (d hostDisks) Drop(below uint64) {
	p := d.host.id
	for _, s := range d.disks {
		for _, key := range slices.Sorted(maps.Keys(s.blocks)) {
			i, found := s.find(key, p)
			if !found || s.gone || key >= min(below, s.floors[p-1]) {
				continue
			}
			s.fences[p-1] = max(s.fences[p-1], key+1)
			if s.blocks[key] = slices.Delete(s.blocks[key], i, i+1); len(s.blocks[key]) == 0 {
				delete(s.blocks, key)
			}
		}
	}
}

func (d hostDisks) ask(disk int, o *diskOperation) (cancel func()) {
	s, p, now := d.at(disk), d.host.id, d.world.now
	q := &s.queues[p-1]
	q.pending, o.asked = append(q.pending, o), now
	q.last = max(q.last, now+d.latency(disk))
	d.host.later(q.last-now, func() {
		o.due = true
		d.proceed(p, s)
	})
	d.world.events.agenda.shared(disk+1, o)
	return func() { o.cancelled = true }
}

// proceed does the operations of a process on a disk that are due. A cancelled write may still happen.
func (d *Disks) proceed(p process.ID, s *sharedDisk) {
	q := &s.queues[p-1]
	for len(q.pending) > 0 && q.pending[0].due && !s.gone {
		o := q.pending[0]
		q.pending = q.pending[1:]
		if o.writes() && (!o.cancelled || d.world.driver.Survives(p, 1) == 1) {
			s.write(p, o)
		}
		if !o.cancelled && (o.block != nil || !s.fenced(o.key)) {
			o.done(s.read(o.key))
		}
	}
}

// fenced reports whether a block of a key may be missing because it was dropped.
func (s *sharedDisk) fenced(key uint64) bool {
	for i, fence := range s.fences {
		if key >= fence {
			continue
		}
		if _, found := s.find(key, process.ID(i+1)); !found {
			return true
		}
	}
	return false
}

// find returns the place of a process's block among those of a key, and whether it is there.
func (s *sharedDisk) find(key uint64, p process.ID) (int, bool) {
	return slices.BinarySearchFunc(s.blocks[key], p,
		func(b process.Block[register.Copy], p process.ID) int { return cmp.Compare(b.Owner, p) })
}

func (s *sharedDisk) write(p process.ID, o *diskOperation) {
	if o.change != nil {
		o.change()
		return
	}
	blocks := s.blocks[o.key]
	i, found := s.find(o.key, p)
	if found {
		blocks[i].Block = *o.block
		return
	}
	s.blocks[o.key] = slices.Insert(blocks, i,
		process.Block[register.Copy]{Owner: p, Block: *o.block})
}

func (s *sharedDisk) read(key uint64) []process.Block[register.Copy] {
	return slices.Clone(s.blocks[key])
}

// crash ends the operations of a process. The driver decides how many of its writes had reached each disk,
// the oldest first.
func (d *Disks) crash(p process.ID) {
	if d == nil {
		return
	}
	delete(d.sharing, p)
	for _, s := range d.disks {
		q := &s.queues[p-1]
		writes := q.writes()
		for _, o := range writes[:d.world.driver.Survives(p, len(writes))] {
			s.write(p, o)
		}
		*q = diskQueue{}
	}
}
