package typed

import (
	"cmp"
	"reflect"
	"slices"
	"unsafe"
)

// Pointers and slices whose memory overlaps form a group. A restore allocates one list for each group, and
// lets its members lead into that list. A place is stored as these numbers:
//
//	the group, the length of its list, the index of an element, and the number of steps into that element;
//	then, unless there are no steps, the shape of the elements, and each step
//
// A step is the index of a field or of an element of an array.

// span is the memory of the machine to which a pointer or a slice has led. No object is freed or moved while
// commands wait, so the addresses of one capture can be compared.
type span struct {
	start  uintptr
	copy   unsafe.Pointer
	length int
	shape  *shape // Of the pointer or the slice.
}

func (s span) size() uintptr { return s.shape.elem.t.Size() }
func (s span) end() uintptr  { return s.start + uintptr(s.length)*s.size() }

// note adds the span of a pointer or a slice that already leads to its copy.
func (c *capture) note(s *shape, start uintptr, copied reflect.Value) {
	const mostInChunk = 4096
	if s.immutable || s.elem.t.Size() == 0 {
		return
	}
	if n := len(c.spans); n == 0 {
		c.spans = append(c.spans, nil)
	} else if len(c.spans[n-1]) >= mostInChunk {
		c.spans = append(c.spans, make([]span, 0, mostInChunk))
	}
	r, last := listReference(s, copied), &c.spans[len(c.spans)-1]
	*last = append(*last, span{start, r.address, r.length, s})
}

type group struct {
	id     int // In the order of the addresses, which differs between replicas.
	elem   *shape
	length int
}

type place struct {
	group
	index int
	steps []int
}

// mayOverlap returns the spans that are left to sort. A map of all used bytes rules most out, unless the
// spans are few and so large that this map would cost more.
func (c *capture) mayOverlap() []span {
	const largeBytes = 256
	var count, size uintptr
	for _, chunk := range c.spans {
		for _, s := range chunk {
			count, size = count+1, size+s.end()-s.start
		}
	}
	if size >= count*largeBytes {
		return slices.Concat(c.spans...)
	}
	var used, twice marks
	for _, chunk := range c.spans {
		for _, s := range chunk {
			if used.set(s.start, s.end()) {
				twice.set(s.start, s.end())
			}
		}
	}
	if twice.pages == nil {
		return nil
	}
	for i, chunk := range c.spans {
		c.spans[i] = slices.DeleteFunc(chunk, func(s span) bool { return !twice.hasAny(s.start, s.end()) })
	}
	return slices.Concat(c.spans...)
}

// findPlaces runs once, after the pause.
func (c *capture) findPlaces() {
	for _, l := range c.loans {
		c.noteBorrowed(l)
	}
	shared := c.mayOverlap()
	c.spans, c.places = nil, make(map[reference]*place, len(shared))
	slices.SortFunc(shared, func(a, b span) int { return cmp.Compare(a.start, b.start) })
	for len(shared) > 0 {
		n, end := 1, shared[0].end()
		for ; n < len(shared) && shared[n].start < end; n++ {
			end = max(end, shared[n].end())
		}
		if n > 1 {
			c.addGroup(shared[:n], end)
		}
		shared = shared[n:]
	}
	if p := c.places[listReference(c.root, c.pointer)]; p != nil && (p.length > 1 || p.steps != nil) {
		(&walk{}).refuse(p.elem, "the state is a part of that value, and also points to it", byKeys)
	}
}

// addGroup gives places to spans that overlap. They are in the order of their starts.
func (c *capture) addGroup(spans []span, end uintptr) {
	start, outer := spans[0].start, spans[0].shape.elem
	for _, s := range spans {
		if contains(s.shape.elem, outer) {
			outer = s.shape.elem
		}
	}
	size := outer.t.Size()
	g := group{c.groups, outer, int((end - start + size - 1) / size)}
	c.groups++
	here := map[*shape]*place{} // The places at one start, by the shapes of their elements.
	for i, s := range spans {
		if i > 0 && s.start != spans[i-1].start {
			clear(here)
		}
		elem := s.shape.elem
		if here[elem] == nil {
			here[elem] = g.placeOf(s, s.start-start)
		}
		switch p := here[elem]; {
		case p != nil && (p.steps == nil || (s.end()-start-1)/size == uintptr(p.index)):
			c.places[reference{s.copy, s.length, elem}] = p
		case p != nil, s.shape.kind == kindPointer: // A slice of an unstored array comes back alone.
			why := "it shares memory with a " + outer.String() + ", and is no stored part of that"
			(&walk{}).refuse(s.shape, why, "copy the value, or refer to it by a key")
		}
	}
}

// contains reports whether a value of one type may lie within a value of another one.
func contains(outer, inner *shape) bool {
	if a, b := outer.t.Size(), inner.t.Size(); a != b || outer == inner {
		return a > b
	}
	_, within := stepsTo(outer, inner, 0)
	return within
}

func (g group) placeOf(s span, offset uintptr) *place {
	size := g.elem.t.Size()
	steps, found := stepsTo(g.elem, s.shape.elem, offset%size)
	if !found {
		return nil
	}
	return &place{g, int(offset / size), steps}
}

// stepsTo returns the way to a value at an offset within another one.
func stepsTo(outer, inner *shape, offset uintptr) (steps []int, found bool) {
	if offset == 0 && reflect.PointerTo(outer.t).ConvertibleTo(reflect.PointerTo(inner.t)) {
		return nil, true
	}
	outer = outer.plain()
	if outer.kind == kindArray && outer.elem.t.Size() > 0 {
		size := outer.elem.t.Size()
		steps, found = stepsTo(outer.elem, inner, offset%size)
		return append([]int{int(offset / size)}, steps...), found
	}
	for i, f := range outer.fields {
		if from := offsetOf(outer.t, f.index); from <= offset && offset < from+f.shape.t.Size() {
			steps, found = stepsTo(f.shape, inner, offset-from)
			return append([]int{i}, steps...), found
		}
	}
	return nil, false
}

func offsetOf(t reflect.Type, index []int) (offset uintptr) {
	for _, i := range index {
		f := t.Field(i)
		offset, t = offset+f.Offset, f.Type
	}
	return offset
}

// marks is a set of addresses. It has a bit for each byte of the pages that it has met.
type marks struct {
	pages  map[uintptr]*page
	number uintptr // Of the last page.
	last   *page
}

const pageBytes = 16 << 10

type page [pageBytes / 64]uint64

// word returns the word with the bit of start, and the mask of the addresses before end in it.
func (m *marks) word(start, end uintptr) (word *uint64, mask uint64) {
	if number := start / pageBytes; m.last == nil || number != m.number {
		if m.pages == nil {
			m.pages = map[uintptr]*page{}
		}
		m.number, m.last = number, m.pages[number]
		if m.last == nil {
			m.last = &page{}
			m.pages[number] = m.last
		}
	}
	return &m.last[start%pageBytes/64], (1<<min(end-start, 64) - 1) << (start % 64)
}

// set adds some addresses, and reports whether one of them was in the set.
func (m *marks) set(start, end uintptr) (had bool) {
	for ; start < end; start = start&^63 + 64 {
		word, mask := m.word(start, end)
		had = had || *word&mask != 0
		*word |= mask
	}
	return had
}

func (m *marks) hasAny(start, end uintptr) bool {
	for ; start < end; start = start&^63 + 64 {
		if m.pages[start/pageBytes] == nil {
			continue
		}
		if word, mask := m.word(start, end); *word&mask != 0 {
			return true
		}
	}
	return false
}
