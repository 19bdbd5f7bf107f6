package typed

import (
	"errors"
	"math"
	"reflect"
	"unsafe"
)

// capture is the copy of a state. Its pointers and slices lead to copies. Its maps are still those of the
// machine, but only their addresses are used, to find their listings. Likewise, a coded value that refers to
// the machine's memory is only used to find its form.
type capture struct {
	root     *shape        // That of a pointer to the state.
	pointer  reflect.Value // To the copy.
	listings map[reference]*listing
	forms    map[reference]*form
	spans    [][]span
	loan     *loan // That of the whole state, or nil.
	loans    []*loan
	places   map[reference]*place // See findPlaces.
	groups   int                  // So many have places.
}

// reference identifies a map, a coded value, or the elements to which a pointer or a slice leads.
type reference struct {
	address unsafe.Pointer
	length  int
	of      *shape
}

func mapReference(s *shape, m reflect.Value) reference {
	return reference{m.UnsafePointer(), 0, s.elem}
}
func valueReference(s *shape, v reflect.Value) reference { return reference{addressOf(v), 0, s} }

// listReference takes a pointer for a slice of one element.
func listReference(s *shape, v reflect.Value) reference {
	if s.kind == kindPointer {
		return reference{v.UnsafePointer(), 1, s.elem}
	}
	return reference{v.UnsafePointer(), v.Len(), s.elem}
}

// listing has the entries of a map, in any order.
type listing struct {
	keys, values run
	length       int
	loan         *loan
	shared, open bool
}

// run is the elements of a slice from an index on.
type run struct {
	all  reflect.Value
	from int
}

func (r run) at(i int) reflect.Value { return r.all.Index(r.from + i) }

// origin is a value in the machine's memory.
type origin struct {
	start uintptr
	of    *shape
}

// copier makes a capture while commands wait. It refuses only what it cannot copy.
type copier struct {
	*capture
	walk
	slabs   map[*shape]*run // The unused rest of each. Small copies share an allocation.
	room    int             // For so many bytes of copies, if it is limited.
	limited bool
	behind  int // So many references enclose the present value.
	lending *loan
	helds   helds
	pointed marks                     // The first bytes of the values that pointers have led to.
	copies  map[origin]unsafe.Pointer // Of these values. It is nil until a pointer has come twice.
	path    map[reference]bool        // See acyclic.
	recent  [31]repeat                // By their addresses.
}

// repeat is a slice of flat values that has been copied. Many entries of a state may have the same one.
type repeat struct {
	original reference
	copy     unsafe.Pointer
	repeated bool // It has two spans, which show that it is shared.
}

var errTooLarge = errors.New("machine: the state is too large")

// captureOf copies what a pointer leads to. Unless room is 0, it fails beyond so many bytes.
func captureOf(s *shape, pointer reflect.Value, room int) (*capture, error) {
	c := copier{
		capture: &capture{root: s, listings: map[reference]*listing{}, forms: map[reference]*form{}},
		slabs:   map[*shape]*run{}, room: room, limited: room > 0, helds: helds{}, path: map[reference]bool{},
	}
	err := guarded(func() {
		c.pointer = reflect.New(s.elem.t)
		assign(s.elem, c.pointer.Elem(), pointer.Elem())
		c.note(s, pointer.Pointer(), c.pointer)
		c.pointed.set(pointer.Pointer(), pointer.Pointer()+1)
		c.loan = c.beginLoan(s, run{all: reflect.SliceAt(s.elem.t, c.pointer.UnsafePointer(), 1)}, 1)
		defer c.endLoan(c.loan)
		c.value(s.elem, c.pointer.Elem())
	})
	return c.capture, err
}

// capturePart copies an addressable value as if it were a whole state, and borrows nothing.
func capturePart(s *shape, v reflect.Value) *capture {
	c, err := captureOf(&shape{kind: kindPointer, t: v.Addr().Type(), elem: s}, v.Addr(), math.MaxInt)
	check(err)
	c.findPlaces()
	return c
}

// assign sets the stored fields of a struct. The state may be the machine itself, whose locks and other
// fields are in use at any time.
func assign(s *shape, to, from reflect.Value) {
	if s.kind != kindStruct {
		to.Set(from)
		return
	}
	for _, f := range s.fields {
		assign(f.shape, f.of(to), f.of(from))
	}
}

func (c *copier) beginLoan(s *shape, values run, length int) *loan {
	if c.behind > 0 || c.limited {
		return nil
	}
	c.lending = newLoan(s, values, length)
	return c.lending
}

func (c *copier) endLoan(l *loan) {
	if l != nil {
		l.close()
		c.loans, c.lending = append(c.loans, l), nil
	}
}

// allocate returns n zero values.
func (c *copier) allocate(s *shape, n int) run {
	const slabBytes = 32 << 10
	size := max(int(s.t.Size()), 1)
	c.room -= n * size
	if c.limited && c.room < 0 {
		check(errTooLarge)
	}
	slab := c.slabs[s]
	if slab == nil {
		slab = &run{all: reflect.MakeSlice(reflect.SliceOf(s.t), 0, 0)}
		c.slabs[s] = slab
	}
	if slab.from+n > slab.all.Len() {
		length := max(n, min(2*slab.all.Len(), slabBytes/size))
		fresh := run{all: reflect.MakeSlice(slab.all.Type(), length, length)}
		if n*size > slabBytes/4 && length == n {
			return fresh
		}
		*slab = fresh
	}
	slab.from += n
	return run{slab.all, slab.from - n}
}

// value replaces all that an addressable value refers to by copies.
func (c *copier) value(s *shape, v reflect.Value) {
	if s.flat {
		return
	}
	c.enter(s)
	switch s.kind {
	case kindStruct:
		for _, f := range s.fields {
			c.field(f, v)
		}
	case kindArray:
		c.elements(s.elem, run{all: v}, s.length)
	case kindCoded:
		c.coded(s, v)
	default:
		if !v.IsNil() {
			c.reference(s, v)
		}
	}
	c.levels--
}

func (c *copier) field(f *field, of reflect.Value) {
	if !f.shape.flat {
		outer := c.at
		c.at = f
		c.value(f.shape, f.of(of))
		c.at = outer
	}
}

func (c *copier) elements(s *shape, r run, n int) {
	for i := 0; i < n && !s.flat; i++ {
		c.value(s, r.at(i))
	}
}

func (c *copier) reference(s *shape, v reflect.Value) {
	if s.kind == kindMap {
		c.list(s, v)
		return
	}
	c.behind++
	switch s.kind {
	case kindPointer:
		c.follow(s, v)
	case kindSlice:
		c.slice(s, v)
	case kindError:
		c.error(s, v)
	default:
		c.held(s, v)
	}
	c.behind--
}

// follow copies the value behind a pointer. It copies a large or branching one only for its first pointer.
func (c *copier) follow(s *shape, v reflect.Value) {
	const smallBytes = 256
	original, from := listReference(s, v), origin{v.Pointer(), s.elem}
	once := !s.immutable && (!s.elem.flat || s.elem.t.Size() > smallBytes)
	if once && c.copies == nil && c.pointed.set(from.start, from.start+1) {
		c.indexCopies()
	}
	if once && c.copies[from] != nil {
		c.redirect(s, v, c.copies[from])
		return
	}
	copied := c.allocate(s.elem, 1)
	target := copied.at(0)
	target.Set(v.Elem())
	c.redirect(s, v, addressOf(target))
	if !once {
		c.acyclic(s, original, copied)
		return
	}
	if c.copies != nil {
		c.copies[from] = addressOf(target)
	}
	c.value(s.elem, target)
}

// redirect lets a pointer or a slice lead to its copy.
func (c *copier) redirect(s *shape, pointer reflect.Value, to unsafe.Pointer) {
	start := pointer.Pointer()
	*(*unsafe.Pointer)(addressOf(pointer)) = to
	c.note(s, start, pointer)
}

// indexCopies runs once a state is found to share a value. Any other state is spared the cost of that map.
func (c *copier) indexCopies() {
	c.copies = map[origin]unsafe.Pointer{}
	for _, chunk := range c.spans {
		for _, s := range chunk {
			if s.shape.kind == kindPointer {
				c.copies[origin{s.start, s.shape.elem}] = s.copy
			}
		}
	}
}

func (c *copier) slice(s *shape, v reflect.Value) {
	start, n := v.Pointer(), v.Len()
	if n == 0 {
		return
	}
	if c.lending != nil && s.lent {
		if borrowed := c.lending.take((*[]byte)(addressOf(v))); !borrowed {
			c.note(s, start, v)
		}
		return
	}
	original := listReference(s, v)
	last := &c.recent[start/8%uintptr(len(c.recent))]
	v.SetCap(n) // A method of the program may append to the copy.
	if last.original == original {
		*(*unsafe.Pointer)(addressOf(v)) = last.copy
		if !last.repeated {
			c.note(s, start, v)
		}
		last.repeated = true
		return
	}
	r := c.allocate(s.elem, n)
	copied := r.all.Slice(r.from, r.from+n)
	reflect.Copy(copied, v)
	c.redirect(s, v, copied.UnsafePointer())
	if s.elem.flat {
		*last = repeat{original: original, copy: copied.UnsafePointer()}
	}
	c.acyclic(s, original, r)
}

// acyclic copies what the elements of a reference refer to. The reference is copied whenever it is met, so it
// must not lead back to itself.
func (c *copier) acyclic(s *shape, original reference, copied run) {
	const unsuspicious = 200
	if c.levels > unsuspicious && !s.elem.flat {
		if c.path[original] {
			c.refuse(s, "it is part of a cycle", byKeys)
		}
		c.path[original] = true
		defer delete(c.path, original)
	}
	c.elements(s.elem, copied, original.length)
}

// list copies the entries of a map.
func (c *copier) list(s *shape, m reflect.Value) {
	if l := c.listings[mapReference(s, m)]; l != nil {
		if l.open && s.immutable {
			c.refuse(s, "it is part of a cycle", byKeys)
		}
		l.shared = !s.immutable
		return
	}
	n := m.Len()
	l := &listing{keys: c.allocate(s.key, n), values: c.allocate(s.elem, n), length: n, open: true}
	c.listings[mapReference(s, m)] = l
	for i, entry := 0, m.MapRange(); entry.Next(); i++ {
		l.keys.at(i).SetIterKey(entry)
		l.values.at(i).SetIterValue(entry)
	}
	l.loan = c.beginLoan(s, l.values, n)
	defer c.endLoan(l.loan)
	c.behind++
	c.elements(s.key, l.keys, n)
	c.elements(s.elem, l.values, n)
	c.behind--
	l.open = false
}

// error keeps only the text.
func (c *copier) error(s *shape, v reflect.Value) {
	err, _ := reflect.TypeAssert[error](v)
	if failed := guarded(func() { err = errors.New(err.Error()) }); failed != nil {
		c.refuse(s, "its method Error has failed by a "+failed.Error(), "store its text")
	}
	v.Set(reflect.ValueOf(err))
}

func (c *copier) held(s *shape, v reflect.Value) {
	switch h := c.helds.of(s, v); {
	case h.shape == nil:
		c.forms[valueReference(s, v)] = c.formOfHeld(v)
	case !h.shape.flat:
		copied := addressable(v.Elem())
		c.value(h.shape, copied)
		v.Set(copied)
	}
}

// coded leaves the methods for later, if a copy by the kind has all of the value.
func (c *copier) coded(s *shape, v reflect.Value) {
	if s.isShallow() {
		c.value(s.elem, v)
		return
	}
	f := c.formOf(s, v)
	if v.IsZero() {
		return
	}
	c.room -= len(f.bytes)
	c.forms[valueReference(s, v)] = f
	if f.as == asKind {
		c.value(s.elem, v)
	}
	for _, i := range f.changed {
		c.field(s.elem.fields[i], v)
	}
}

// isShallow reports whether a coded type is a slice of flat values, as net.IP is.
func (s *shape) isShallow() bool { return s.elem.kind == kindSlice && s.elem.elem.flat }

// formIn returns the form of a coded value in the copy.
func (c *capture) formIn(w *walk, s *shape, v reflect.Value) *form {
	if f := c.forms[valueReference(s, v)]; f != nil {
		return f
	}
	return w.formOf(s, v)
}
