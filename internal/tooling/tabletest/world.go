package tabletest

import (
	"cmp"
	"fmt"
	"slices"

	"paxon/process"
	"paxon/seasons/table"
)

// The properties, as package table names them.
const (
	Order    = "TB1 Order"
	Validity = "TB2 Validity"
	Growth   = "TB3 Growth"
	Kept     = "TB4 Kept"
	Progress = "TB5 Progress"
)

// Store is a change of a row: of a counter, or of bytes if Bytes is not empty.
type Store struct {
	Counter int
	Value   uint64
	Offset  int
	Bytes   string
	torn    bool // The first half of a write.
}

// Sets reports whether the store is one of a counter.
func (s Store) Sets(counter int) bool { return s.Bytes == "" && s.Counter == counter }

func (s Store) String() string {
	switch {
	case s.torn:
		return fmt.Sprintf("a part of the bytes at %d", s.Offset)
	case s.Bytes != "":
		return fmt.Sprintf("%d bytes at %d", len(s.Bytes), s.Offset)
	}
	names := [...]string{"promised", "accepted", "received", "revoked", "first", "released"}
	return fmt.Sprintf("%s=%d", names[s.Counter], s.Value)
}

// Change breaks the log on purpose. The zero value changes nothing.
type Change struct {
	// Loads wraps the rows of a process, anew for each step.
	Loads func(rows process.Rows) process.Rows
	// Stores rearranges the stores of a step.
	Stores func(stores []Store) []Store
}

// view is one process's copy of a row.
type view struct {
	counters [process.Counters]uint64
	area     string
	arrived  int // How many stores of the owner it has.
}

func (v *view) apply(s Store) {
	if s.Bytes == "" {
		v.counters[s.Counter] = s.Value
		return
	}
	v.area = v.area[:s.Offset] + s.Bytes + v.area[s.Offset+len(s.Bytes):]
}

// land catches up with the stores of the owner.
func (v *view) land(stored []Store) {
	for ; v.arrived < len(stored); v.arrived++ {
		v.apply(stored[v.arrived])
	}
}

// entry is a payload at its position.
type entry struct {
	at      table.Position
	payload string
}

func (e entry) end() table.Position { return e.at + table.Header + table.Position(len(e.payload)) }

// world is the state of all processes, and what the properties remember.
type world struct {
	logs   []table.Log
	views  []view    // views[reader*n+owner]. A process's view of its own row is the row.
	stored [][]Store // All stores of each process. The lists only grow, and clones share them.
	// Appended and read are sorted, and never changed in place.
	appended, read []entry
}

func (w *world) view(reader, owner int) *view { return &w.views[reader*len(w.logs)+owner] }

func (w *world) copyFrom(other *world) {
	w.logs, w.views = append(w.logs[:0], other.logs...), append(w.views[:0], other.views...)
	w.stored, w.appended, w.read = w.stored[:0], other.appended, other.read
	for _, stores := range other.stored {
		w.stored = append(w.stored, slices.Clip(stores))
	}
}

// with returns a sorted list with one more entry.
func with(list []entry, e entry) []entry {
	i, _ := slices.BinarySearchFunc(list, e, compareEntries)
	return slices.Insert(slices.Clip(list), i, e)
}

func compareEntries(a, b entry) int {
	return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(a.payload, b.payload))
}
