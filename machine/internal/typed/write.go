package typed

import (
	"cmp"
	"math"
	"math/bits"
	"reflect"
	"slices"

	"github.com/zeebo/xxh3"
)

// These are the heads of references that have no length.
const (
	headNil   = 0
	headAgain = 1
)

// encoder writes a capture, while commands go on.
type encoder struct {
	*capture
	walk
	output
	audit
	shapes    map[*shape]int
	numbers   []int       // For the id of each group, 1 more than its number, once it has occurred.
	occurred  int         // So many groups have.
	written   map[any]int // The number of each shared pointer and map, by its place or its listing.
	helds     helds
	locations locations
	inKey     bool
	orders    []uint64 // Of the maps that enclose the present value.
	sorter    *hasher
}

func (c *capture) write(to output) {
	e := &encoder{
		capture: c, output: to, numbers: make([]int, c.groups), written: map[any]int{}, helds: helds{},
		locations: locations{}, sorter: newHasher(c, true),
	}
	e.shapes = e.types(c.root)
	e.begin(c.loan)
	e.pointerTo(c.root, c.pointer)
	e.finish(c.loan)
	e.end()
}

// value writes an addressable value.
func (e *encoder) value(s *shape, v reflect.Value) {
	e.enter(s)
	switch s.kind {
	case kindBool:
		e.bool(v.Bool())
	case kindInt:
		e.int(v.Int())
	case kindUint:
		e.uint(v.Uint())
	case kindByte:
		e.buffer = append(e.buffer, byte(v.Uint()))
	case kindFloat:
		e.uint(bits.ReverseBytes64(math.Float64bits(v.Float())))
	case kindString:
		e.text(v.String())
	case kindTime:
		e.time(s, *timeIn(v))
	case kindStruct:
		e.pad(len(s.fields))
		for _, f := range s.fields {
			e.field(f, v)
		}
	case kindArray:
		e.pad(s.length)
		e.elements(s, v)
	case kindCoded:
		e.coded(s, v)
	case kindUnset:
		if !v.IsZero() {
			e.refuse(s, "it would not come back", "store the data from which Restore can make it")
		}
		e.uint(0)
	default:
		e.reference(s, v)
	}
	e.spill()
	e.levels--
}

// pad gives a byte to a value without parts. So the length of a snapshot bounds the number of its values.
func (e *encoder) pad(parts int) {
	if parts == 0 {
		e.uint(0)
	}
}

func (e *encoder) field(f *field, of reflect.Value) {
	outer := e.at
	e.at = f
	e.value(f.shape, f.of(of))
	e.at = outer
}

func (e *encoder) elements(s *shape, list reflect.Value) {
	switch n := list.Len(); {
	case s.elem.kind != kindByte:
		for i := range n {
			e.value(s.elem, list.Index(i))
		}
	case n > 0 && e.covers(s):
		e.audited(list.Bytes())
	default:
		raw(&e.output, list.Bytes(), nil)
	}
}

// audited hashes the bytes that go out. A look at the original would miss bytes that Apply changes meanwhile,
// and then changes back.
func (e *encoder) audited(b []byte) {
	if len(b) <= chunkBytes {
		e.buffer = append(e.buffer, b...)
		e.sum += termOf(b, xxh3.Hash(e.buffer[len(e.buffer)-len(b):]))
		return
	}
	hash := xxh3.New()
	raw(&e.output, b, hash)
	e.sum += termOf(b, hash.Sum64())
}

func (e *encoder) reference(s *shape, v reflect.Value) {
	if v.IsNil() {
		e.uint(headNil)
		return
	}
	switch s.kind {
	case kindPointer:
		e.pointerTo(s, v)
	case kindSlice:
		p := e.places[listReference(s, v)]
		e.head(v.Len(), p != nil)
		e.place(p)
		e.elements(s, v)
	case kindMap:
		e.entries(s, v)
	case kindInterface:
		e.held(s, v)
	case kindError:
		err, _ := reflect.TypeAssert[error](v)
		e.uint(1)
		e.text(err.Error())
	default:
		e.uint(1)
	}
}

func (e *encoder) head(length int, shared bool) {
	if shared {
		e.count(2*length + 3)
	} else {
		e.count(2*length + 2)
	}
}

// again writes a shared pointer or map that has occurred before, and reports whether it has.
func (e *encoder) again(r any) bool {
	number, met := e.written[r]
	if met {
		e.uint(headAgain)
		e.count(number)
	} else {
		e.written[r] = len(e.written)
	}
	return met
}

// place does nothing for nil.
func (e *encoder) place(p *place) {
	if p == nil {
		return
	}
	if e.numbers[p.id] == 0 {
		e.occurred++
		e.numbers[p.id] = e.occurred
	}
	e.count(e.numbers[p.id] - 1)
	e.count(p.length)
	e.count(p.index)
	e.count(len(p.steps))
	if len(p.steps) > 0 {
		e.count(e.shapes[p.elem])
	}
	for _, step := range p.steps {
		e.count(step)
	}
}

func (e *encoder) pointerTo(s *shape, v reflect.Value) {
	p := e.places[listReference(s, v)]
	if p != nil && e.again(p) {
		return
	}
	e.head(0, p != nil)
	e.place(p)
	inKey := e.inKey
	e.inKey = false
	e.value(s.elem, v.Elem())
	e.inKey = inKey
}

func (e *encoder) entries(s *shape, m reflect.Value) {
	l := e.listings[mapReference(s, m)]
	if l.shared && e.again(l) {
		return
	}
	e.head(l.length, l.shared)
	outer := len(e.orders)
	mask := e.appendOrder(s, l)
	e.begin(l.loan)
	for n := range l.length {
		i := int(e.orders[outer+n] & mask)
		e.inKey = true
		e.value(s.key, l.keys.at(i))
		e.inKey = false
		e.value(s.elem, l.values.at(i))
	}
	e.finish(l.loan)
	e.orders = e.orders[:outer]
}

// appendOrder sorts the entries of a map by the hashes of their keys, which works for all types of keys. Each
// number has the index of an entry within the mask, and a part of the hash above that.
func (e *encoder) appendOrder(s *shape, l *listing) (mask uint64) {
	outer := len(e.orders)
	if l.length < 2 {
		e.orders = append(e.orders, 0)
		return 0
	}
	mask = 1<<bits.Len(uint(l.length)) - 1
	e.orders, e.sorter.at = slices.Grow(e.orders, l.length), e.at
	for i := range l.length {
		e.orders = append(e.orders, mix(0, e.sorter.value(s.key, l.keys.at(i)))&^mask|uint64(i))
	}
	order := e.orders[outer:]
	slices.Sort(order)
	by := func(s *shape, r run, a, b uint64) int {
		return cmp.Compare(e.sorter.value(s, r.at(int(a&mask))), e.sorter.value(s, r.at(int(b&mask))))
	}
	for tied := 1; len(order) > 0; order, tied = order[tied:], 1 {
		for tied < len(order) && order[tied]^order[0] <= mask {
			tied++
		}
		if tied > 1 {
			slices.SortFunc(order[:tied], func(a, b uint64) int {
				return cmp.Or(by(s.key, l.keys, a, b), by(s.elem, l.values, a, b))
			})
		}
	}
	return mask
}

func (e *encoder) held(s *shape, v reflect.Value) {
	h := e.helds.of(s, v)
	e.text(h.code)
	if h.shape == nil {
		e.bytes(e.forms[valueReference(s, v)].bytes)
	} else {
		e.value(h.shape, inside(h.shape, v))
	}
}

// inside returns the value in an interface. Only a time must be addressable there.
func inside(s *shape, v reflect.Value) reflect.Value {
	if s.kind == kindTime {
		return addressable(v.Elem())
	}
	return v.Elem()
}

func (e *encoder) coded(s *shape, v reflect.Value) {
	f := &form{as: asKind}
	if !s.isShallow() || e.places[listReference(s.elem, v)] == nil { // Otherwise it must come back shared.
		f = e.formIn(&e.walk, s, v)
	}
	e.uint(uint64(f.as))
	switch f.as {
	case asZero:
	case asKind:
		e.value(s.elem, v)
	case asGob:
		e.bytes(f.gob)
	default:
		e.bytes(f.bytes)
	}
	if f.as == asBoth {
		e.count(len(f.changed))
		for _, i := range f.changed {
			e.count(i)
			e.field(s.elem.fields[i], v)
		}
	}
}
