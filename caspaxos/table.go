package caspaxos

import (
	"fmt"
	"slices"

	"paxon/process"
	"paxon/register"
)

// Cell is a record of stable storage: the copy that this process has, as an acceptor, of the register of
// one key. The zero Cell replaces that of a register that was removed.
type Cell struct {
	Key  string
	Copy register.Copy
}

// empty reports whether the copy has promised and accepted nothing.
func empty(c register.Copy) bool { return c.Read.IsZero() && c.Written.IsZero() }

// unforced counts the Puts of a copy until all are durable.
type unforced struct {
	puts    uint64
	durable uint64    // How many of the puts are durable.
	waiting []waiting // In the order of their puts.
}

// waiting is an answer that is sent once so many Puts are durable.
type waiting struct {
	puts uint64
	part *CASPaxos
	to   process.ID
	seen Seen
}

// tell sends the answer.
func (w waiting) tell() {
	w.part.table.owed--
	w.part.parts.Net.SSend(w.to, w.seen)
}

// Positions is the number of positions, from 0 on. It is large, so that few keys have the same one, and a
// float64 can hold each exactly, as clients may need.
const Positions = 1 << 53

// positionOf is the position of a key: its FNV-1a hash, mixed so that each bit depends on all bits of the
// hash.
func positionOf(key string) uint64 {
	h := uint64(14695981039346656037)
	for i := range len(key) {
		h = (h ^ uint64(key[i])) * 1099511628211
	}
	return mix(h) % Positions
}

func mix(h uint64) uint64 {
	h = (h ^ h>>33) * 0xff51afd7ed558ccd
	h = (h ^ h>>33) * 0xc4ceb9fe1a85ec53
	return h ^ h>>33
}

// buckets is the number of buckets that keys are in, by the first bits of their positions. A bucket is
// sorted.
const (
	buckets    = 1 << 14
	bucketSize = Positions / buckets
)

// group is some consecutive buckets. It is made with its first key, so that a table of few keys is small.
type group struct {
	buckets [groupSize][]held
	// sums has the XOR of the summands in each bucket, and sum that of all. Acceptors compare them.
	sums [groupSize]uint64
	sum  uint64
}

// held is a cell with a copy, and its position, so that a search need not read the keys of other cells.
type held struct {
	at   uint64
	cell *cell
}

const groupSize = 1 << 7

// bucketOf is the bucket of a key.
func bucketOf(key string) uint32 { return uint32(positionOf(key) / bucketSize) }

// table is the copies of one process, in memory and on its disk. On the disk each has a slot, the key of
// its record. Slots are given in ascending order, because a disk can only forget all records below a key.
// Where registers were removed, the copies in the lowest slots therefore move to new ones.
type table struct {
	disk    process.Disk[Cell]
	others  map[string]*cell // Cells without a copy, by key.
	groups  [groups]*group   // Cells with a copy, in buckets.
	copies  int
	slots   []uint16 // For each slot from floor on, 1 + the bucket of its copy; 0 if it has none any more.
	floor   uint64   // The lowest slot that is not forgotten.
	moment  uint64   // Counts the calls of now, from 1 on.
	highest uint64   // No copy was ever stored with a round of a higher number.
	owed    int      // The greatest number of answers, to all processes, that may wait for the disk.
	dead    []*cell  // Cells with a tombstone, or only a promise, to be collected; the oldest first.
}

// newTable makes a table of the copies on the disk, from a slot on.
func newTable(disk process.Disk[Cell], from uint64) *table {
	t := &table{
		disk: disk, others: map[string]*cell{}, floor: max(from, 1), moment: 1,
	}
	if disk == nil {
		return t
	}
	disk.Stored(func(slot uint64, stored Cell) bool {
		if slot < from {
			return true
		}
		if len(t.slots) == 0 {
			t.floor = slot
		}
		for t.next() < slot {
			t.slots = append(t.slots, 0)
		}
		if empty(stored.Copy) {
			t.slots = append(t.slots, 0)
			return true
		}
		c := t.at(stored.Key)
		if c.held { // It has moved, and a crash came before its old slot was forgotten.
			t.slots[t.slotOf(c)-t.floor] = 0
		} else {
			t.hold(c)
		}
		t.give(c)
		t.keep(c, stored.Copy)
		t.saw(stored.Copy)
		t.bury(c)
		return true
	})
	return t
}

// next is the next free slot.
func (t *table) next() uint64 { return t.floor + uint64(len(t.slots)) }

// give gives the next slot to a cell.
func (t *table) give(c *cell) {
	c.slot = uint32(t.next())
	t.slots = append(t.slots, uint16(1+bucketOf(c.key)))
}

// slotOf is the slot of a cell with a copy. A cell has its last 32 bits only; no two slots in use have the
// same.
func (t *table) slotOf(c *cell) uint64 { return t.floor + uint64(c.slot-uint32(t.floor)) }

// lowest is the cell in the slot at floor + given, which has one.
func (t *table) lowest(given int) *cell {
	b := t.bucket(uint32(t.slots[given] - 1))
	slot := uint32(t.floor) + uint32(given)
	return b[slices.IndexFunc(b, func(h held) bool { return h.cell.slot == slot })].cell
}

// find is the cell of a key, nil if there is none.
func (t *table) find(key string) *cell {
	at := PlaceOf(key)
	b := t.bucket(uint32(at.At / bucketSize))
	if i, found := slices.BinarySearchFunc(b, at, byPlace); found {
		return b[i].cell
	}
	return t.others[key]
}

// at is the cell of a key, made if there is none.
func (t *table) at(key string) *cell {
	c := t.find(key)
	if c == nil {
		c = &cell{key: key}
		t.others[key] = c
	}
	return c
}

// drop frees a cell that holds nothing any more. By now, the key may have another cell.
func (t *table) drop(c *cell) {
	if a := c.live(); !c.held && a.op == nil && a.known == nil && t.others[c.key] == c {
		delete(t.others, c.key)
	}
}

// hold puts a cell into its bucket.
func (t *table) hold(c *cell) {
	t.copies++
	c.held, c.changed = true, t.moment
	delete(t.others, c.key)
	b, i, _ := t.place(c.key)
	h := held{positionOf(c.key), c}
	if len(*b) < cap(*b) {
		*b = slices.Insert(*b, i, h)
		return
	}
	*b = slices.Concat((*b)[:i], []held{h}, (*b)[i:]) // Unlike Insert, this leaves little spare capacity.
}

// place is the bucket of a key, and where in it the key is, or would be.
func (t *table) place(key string) (b *[]held, i int, found bool) {
	at := PlaceOf(key)
	n := at.At / bucketSize
	g := &t.groups[n/groupSize]
	if *g == nil {
		*g = new(group)
	}
	b = &(*g).buckets[n%groupSize]
	i, found = slices.BinarySearchFunc(*b, at, byPlace)
	return b, i, found
}

// bucket is the cells of a bucket.
func (t *table) bucket(n uint32) []held {
	if g := t.groups[n/groupSize]; g != nil {
		return g.buckets[n%groupSize]
	}
	return nil
}

func byPlace(h held, at Place) int { return Place{At: h.at, After: h.cell.key}.compare(at) }

// put replaces the copy of a cell, and calls done once that is durable.
func (t *table) put(c *cell, now register.Copy, done func()) {
	if !c.held {
		t.hold(c)
		t.give(c)
	}
	t.keep(c, now)
	t.saw(now)
	t.bury(c)
	c.changed = t.moment
	a := c.wake()
	if a.unforced == nil {
		a.unforced = &unforced{}
	}
	u := a.unforced
	u.puts++
	t.owed++
	t.disk.Put(t.slotOf(c), Cell{c.key, now}, func() {
		t.owed--
		if u.durable++; u.durable == u.puts {
			c.wake().unforced = nil
			c.sleep()
		}
		if done != nil {
			done()
		}
		for len(u.waiting) > 0 && u.waiting[0].puts <= u.durable {
			first := u.waiting[0]
			u.waiting = u.waiting[1:]
			first.tell()
		}
	})
}

// now is the present moment. Copies that change from now on do so in a later one.
func (t *table) now() uint64 {
	t.moment++
	return t.moment - 1
}

func (t *table) saw(c register.Copy) {
	t.highest = max(t.highest, c.Read.Number, c.Written.Number)
}

// bury notes a cell as dead if its copy holds no value.
func (t *table) bury(c *cell) {
	if !exists(c.value) && !c.live().dead {
		c.bury(true)
		t.dead = append(t.dead, c)
	}
}

// remove removes the copy of a cell, and calls done once that is durable.
func (t *table) remove(c *cell, done func()) {
	slot := t.slotOf(c)
	t.slots[slot-t.floor] = 0
	t.disk.Put(slot, Cell{}, done)
	t.keep(c, register.Copy{})
	if b, i, found := t.place(c.key); found {
		*b = slices.Delete(*b, i, i+1)
	}
	t.copies--
	t.release(c)
	t.tidy()
}

// release clears the copy of a cell that was taken out of its bucket.
func (t *table) release(c *cell) {
	c.held, c.slot, c.knew = false, 0, 0
	c.keep(register.Copy{})
	c.wake().array = nil
	c.sleep()
	t.others[c.key] = c
	t.drop(c)
}

// A table has at most slotsPerCopy slots for each copy, and slotsBeside more.
const (
	slotsPerCopy = 2
	slotsBeside  = 1 << 10
)

// movesPerRemoval is how many copies move at most when one is removed.
const movesPerRemoval = 2

// tidy frees the lowest slots: empty ones, and, while there are too many, those of copies, which move to
// new slots.
//
// The last slot stays even if it is empty. After a crash the table goes on from there. So it never gives a
// slot again that was forgotten, whose older record may come back.
func (t *table) tidy() {
	given, moved := 0, 0
	for given < len(t.slots)-1 {
		if t.slots[given] != 0 {
			if moved == movesPerRemoval || len(t.slots)-given <= slotsPerCopy*t.copies+slotsBeside {
				break
			}
			moved++
			c := t.lowest(given)
			t.give(c)
			t.disk.Put(t.slotOf(c), Cell{c.key, c.copy()}, nil)
		}
		given++
	}
	if given > 0 {
		t.floor += uint64(given)
		t.slots = t.slots[given:]
		t.disk.Forget(t.floor)
	}
}

// wipe drops all copies from memory. On the disk they are below the slot that it returns.
func (t *table) wipe() (below uint64) {
	t.floor, t.slots = t.next(), nil
	all := t.all()
	clear(t.groups[:])
	for _, c := range t.dead {
		c.bury(false) // Some are in no bucket any more: they were removed, and have come into use again.
	}
	t.copies, t.dead = 0, nil
	for _, c := range all {
		if array := c.live().array; array != nil {
			array.At(only).Cancel()
		}
		c.bury(false)
		c.unlearn()
		t.release(c)
	}
	return t.floor
}

// all is all cells with a copy, in the order of their places.
func (t *table) all() []*cell {
	all := make([]*cell, 0, t.copies)
	for _, g := range &t.groups {
		if g == nil {
			continue
		}
		for _, b := range &g.buckets {
			for _, h := range b {
				all = append(all, h.cell)
			}
		}
	}
	return all
}

// page is the copies from a place on that have changed after the moment since, as many as fit into most
// bytes. Next is where the next page begins; its End is true after the last one.
func (t *table) page(from Place, since uint64, bare bool, most int) (records []Record, next Place) {
	for size := 0; !from.End(); from = t.nextBucket(from) {
		b := t.bucket(uint32(from.At / bucketSize))
		i, found := slices.BinarySearchFunc(b, from, byPlace)
		if found {
			i++
		}
		for _, h := range b[i:] {
			c := h.cell
			if c.changed <= since {
				continue
			}
			if size >= most {
				return records, from
			}
			r := c.record(bare)
			records = append(records, r)
			size += recordBytes + len(c.key) + len(r.Value)
			from = Place{At: h.at, After: c.key}
		}
	}
	return records, Place{At: Positions, Whole: true}
}

// nextBucket is the start of the first bucket after a place that has copies. Without one, its End is true.
func (t *table) nextBucket(after Place) Place {
	for n := after.At/bucketSize + 1; n < buckets; n++ {
		if g := t.groups[n/groupSize]; g == nil {
			n |= groupSize - 1
		} else if len(g.buckets[n%groupSize]) > 0 {
			return Place{At: n * bucketSize, Whole: true}
		}
	}
	return Place{At: Positions, Whole: true}
}

// recordBytes is about the size of a record without its key and value.
const recordBytes = 32

// exists reports whether an encoded state is a value, and not a tombstone or ∅.
func exists(v register.Value) bool { return len(v) > 0 && v[0] == flagExists }

// String shows a cell in traces.
func (c Cell) String() string {
	if empty(c.Copy) {
		return "removed"
	}
	return fmt.Sprintf("%q:copy(read=%v,written=%v%s)", c.Key, c.Copy.Read, c.Copy.Written,
		shown(c.Copy.Value))
}
