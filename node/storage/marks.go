package storage

import (
	"cmp"
	"maps"
	"slices"
	"sync"

	"paxon/process"
)

// Mark is how far the log of a process was durable in one of its starts. A snapshot of a running process's
// disk has all starts of that process, so only a mark can show that it is outdated.
type Mark struct {
	Incarnation process.Incarnation `json:"incarnation"`
	// Segment is the number of a segment, and End is how many of its bytes were durable.
	Segment uint32 `json:"segment"`
	End     int64  `json:"end"`
}

// before reports whether a process has reached this mark earlier than another one.
func (m Mark) before(other Mark) bool {
	order := cmp.Or(
		cmp.Compare(m.Incarnation, other.Incarnation),
		cmp.Compare(m.Segment, other.Segment),
		cmp.Compare(m.End, other.End),
	)
	return order < 0
}

// heardMarks has the newest mark of each peer. It is ahead of starts.json until SaveMarks.
type heardMarks struct {
	mu sync.Mutex
	of map[process.ID]Mark
}

// noteEnd records where the log has ended after a start. The ends of forgotten starts go. But an end that
// an accuser has disproved stays, or enough restarts would clear a copy.
func (f *startsFile) noteEnd(end Mark) {
	f.Ends = slices.DeleteFunc(f.Ends, func(m Mark) bool {
		_, remembered := f.Own[m.Incarnation]
		disproved := slices.Contains(slices.Collect(maps.Values(f.Accusers)), m.Incarnation)
		return m.Incarnation == end.Incarnation || !remembered && !disproved
	})
	if end.Incarnation > 0 {
		f.Ends = append(f.Ends, end)
	}
}

// Mark returns the end of the log at its last force in this start. Its Segment is 0 before that. It is safe
// for concurrent use.
func (s *Storage) Mark() Mark {
	s.forcer.mu.Lock()
	defer s.forcer.mu.Unlock()
	return s.forcer.forced.in(s.incarnation)
}

// in returns the watermark as the mark of a start.
func (m watermark) in(i process.Incarnation) Mark {
	return Mark{Incarnation: i, Segment: m.number, End: m.end}
}

// Reached reports whether this directory has all that its process had at a mark. It can tell that for the
// last 256 starts, unless an earlier release has made the start after one. Other marks count as reached.
func (s *Storage) Reached(m Mark) bool {
	if m.Incarnation == s.incarnation { // The snapshot of a virtual machine may include its memory.
		return !s.Mark().before(m)
	}
	for _, end := range s.starts.file.Load().Ends {
		if end.Incarnation == m.Incarnation {
			return !end.before(m)
		}
	}
	return true
}

// NoteMark remembers the mark of a peer, unless a later one is known. It does not wait for the disk: see
// SaveMarks. It is safe for concurrent use.
func (s *Storage) NoteMark(p process.ID, m Mark) {
	heard := &s.starts.heard
	heard.mu.Lock()
	defer heard.mu.Unlock()
	if heard.of[p].before(m) {
		heard.of[p] = m
	}
}

// MarkOf returns the newest mark of a peer, or the zero value. It does not wait for the disk.
func (s *Storage) MarkOf(p process.ID) Mark { return s.starts.heard.all()[p] }

func (h *heardMarks) all() map[process.ID]Mark {
	h.mu.Lock()
	defer h.mu.Unlock()
	return maps.Clone(h.of)
}

// SaveMarks makes the marks of the peers durable. It writes nothing if they have not changed. The storage
// goes on after an error, because no promise depends on a mark. SaveMarks is safe for concurrent use.
func (s *Storage) SaveMarks() error {
	s.starts.writing <- struct{}{}
	defer func() { <-s.starts.writing }()
	if maps.Equal(s.starts.heard.all(), s.starts.file.Load().Marks) {
		return nil
	}
	return s.starts.change(func(*startsFile) {})
}

// Accusers returns the peers that have proved this directory outdated, and have not cleared it since. They
// are in ascending order. Accusers does not wait for the disk.
func (s *Storage) Accusers() []process.ID {
	return slices.Sorted(maps.Keys(s.starts.file.Load().Accusers))
}

// Accuse durably notes that a peer has proved that this directory lacks a start, or a mark of that start.
// It is safe for concurrent use.
func (s *Storage) Accuse(by process.ID, of process.Incarnation) error {
	s.starts.writing <- struct{}{}
	defer func() { <-s.starts.writing }()
	if known, stands := s.starts.file.Load().Accusers[by]; stands && known == of {
		return nil
	}
	return s.failOn(s.starts.change(func(f *startsFile) { f.Accusers[by] = of }))
}

// Clear durably takes a peer off the Accusers. It is safe for concurrent use.
func (s *Storage) Clear(by process.ID) error {
	s.starts.writing <- struct{}{}
	defer func() { <-s.starts.writing }()
	return s.failOn(s.starts.change(func(f *startsFile) { delete(f.Accusers, by) }))
}
