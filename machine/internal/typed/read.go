package typed

import (
	"fmt"
	"math"
	"math/bits"
	"reflect"
)

// decoder reads values by their stored shapes.
type decoder struct {
	input
	walk
	root      pair
	shapes    []shape
	takers    map[pair][]*field // See match.
	others    map[*shape]*shape // See counterparts. It is nil until it is needed.
	givenUp   map[string]bool   // Likewise. These are the full names that any struct has declared as removed.
	groups    map[int]reflect.Value
	shared    []reflect.Value // The shared pointers and maps. One that no field could take is invalid.
	spare     map[*shape][][2]reflect.Value
	into      reflect.Value     // The map that RestoreMap fills, until its entries begin.
	codes     map[string]*shape // The types in interfaces.
	locations locations
}

// misfit refuses a stored value that the present type cannot take.
func (d *decoder) misfit(stored any, p *shape) {
	check(fmt.Errorf("machine: the snapshot has %v in %s, which does not fit its type %v: keep the earlier "+
		"type, or add a field of the new one and convert in Restore: see \"Change the type of a value\" in "+
		"docs/machines.md", stored, d.site(), p))
}

func (d *decoder) otherType(s, p *shape) { d.misfit("a "+s.String(), p) }

// value sets an addressable value of the present shape p to one of the stored shape s. The value is zero,
// unless it is a part of the state's own struct, or memory that another reference has already read.
func (d *decoder) value(s, p *shape, v reflect.Value) {
	d.enter(s)
	switch {
	case s.kind == kindPointer:
		d.pointer(s, p, v, d.uint())
	case s.kind == kindInterface:
		d.held(p, v)
	case s.kind == kindUnset, s.kind == kindLock:
		d.lock(s, p, v)
	case p.kind == kindPointer:
		v.Set(reflect.New(p.elem.t))
		d.value(s, p.elem, v.Elem())
	case s.kind == kindCoded:
		d.coded(s, p, v)
	case p.kind == kindCoded, p.kind == kindInterface:
		d.converted(s, p, v)
	case s.kind == kindStruct && p.kind == kindStruct:
		d.fields(s, p, v)
	case s.kind == kindArray, s.kind == kindSlice:
		d.list(s, p, v)
	case s.kind == kindMap:
		d.entries(s, p, v, d.uint())
	default:
		d.scalar(s, p, v)
	}
	d.levels--
}

func (d *decoder) scalar(s, p *shape, v reflect.Value) {
	switch {
	case s.kind == kindString:
		d.setText(s, p, v, d.text())
	case s.kind == kindError:
		v.SetZero()
		if d.uint() > 0 {
			d.setText(s, p, v, d.text())
		}
	case s.kind == kindInt:
		d.setInt(s, p, v, d.int())
	case s.kind == kindUint:
		d.setUint(s, p, v, d.uint())
	case s.kind == kindByte:
		d.setUint(s, p, v, uint64(d.piece(1)[0]))
	case s.kind == kindFloat:
		d.setFloat(s, p, v, math.Float64frombits(bits.ReverseBytes64(d.uint())))
	case s.kind == kindBool && p.kind == kindBool:
		v.SetBool(d.uint() > 0)
	case s.kind == kindTime && p.kind == kindTime:
		*timeIn(v) = d.time(false)
	default:
		d.otherType(s, p)
	}
}

// lock leaves a lock of the state's own struct in place.
func (d *decoder) lock(s, p *shape, v reflect.Value) {
	switch isSet := d.uint() > 0; {
	case isSet && p.kind == kindLock && v.IsNil():
		v.Set(reflect.New(p.t.Elem()))
	case isSet && p.kind != kindLock:
		d.otherType(s, p)
	}
}

func (d *decoder) takersOf(s, p *shape) []*field {
	takers, known := d.takers[pair{s, p}]
	if !known {
		takers = match(s, p)
		d.takers[pair{s, p}] = takers
	}
	return takers
}

func (d *decoder) fields(s, p *shape, v reflect.Value) {
	if len(s.fields) == 0 {
		d.uint()
		return
	}
	for i, taker := range d.takersOf(s, p) {
		d.field(s.fields[i], taker, p, v)
	}
}

// field reads a stored field into its taker, which may be nil.
func (d *decoder) field(stored, taker *field, p *shape, v reflect.Value) {
	if taker == nil {
		d.drop(stored, p)
		return
	}
	outer := d.at
	d.at = taker
	d.value(stored.shape, taker.shape, taker.of(v))
	d.at = outer
}

// length reads the rest of a head that is neither nil nor a repetition.
func (d *decoder) length(head uint64) (n int, shared bool) {
	if head == headAgain {
		check(damaged("a repeated slice"))
	}
	return d.expect(head/2 - 1), head%2 == 1
}

func (d *decoder) pointer(s, p *shape, v reflect.Value, head uint64) {
	switch {
	case head == headNil:
		v.SetZero()
	case head%2 == 1 && p.flat && (p.kind == kindTime || p.kind == kindCoded):
		// Each field that is no pointer any more gets its own copy.
		as := shapeOf(reflect.PointerTo(p.t), p.options)
		shared := reflect.New(as.t).Elem()
		d.pointer(s, as, shared, head)
		v.Set(shared.Elem())
	case p.kind != kindPointer && head%2 == 1:
		d.misfit("a shared "+s.String(), p)
	case p.kind != kindPointer:
		d.value(s.elem, p, v)
	case head == headAgain:
		d.again(s, p, v)
	default:
		d.allocate(s, p, v, head%2 == 1)
		d.value(s.elem, p.elem, v.Elem())
	}
}

func (d *decoder) list(s, p *shape, v reflect.Value) {
	n, shared := s.length, false
	v.SetZero()
	if s.kind == kindSlice {
		head := d.uint()
		if head == headNil {
			return
		}
		n, shared = d.length(head)
	} else if d.expect(uint64(n)) == 0 {
		d.uint()
	}
	var at storedPlace
	if shared {
		at = d.place()
	}
	switch {
	case p.kind == kindString && s.elem.kind == kindByte:
		v.SetString(d.textOf(n))
		return
	case p.kind == kindArray && n > p.length:
		d.misfit(fmt.Sprintf("a %v of %d elements", s, n), p)
	case p.kind == kindArray:
	case p.kind != kindSlice:
		d.otherType(s, p)
	case shared && d.window(at, p, v, n):
	case n == 0:
		v.Set(reflect.MakeSlice(p.t, 0, 0))
	default:
		v.Grow(d.reserve(n)) // Unlike MakeSlice, it allocates only the elements.
		v.SetLen(n)
		v.SetCap(n) // Two copies of the slice must not append into the same memory.
	}
	if s.elem.kind == kindByte && p.elem.kind == kindByte {
		d.raw(v.Bytes()[:n])
		return
	}
	for i := range n {
		d.value(s.elem, p.elem, v.Index(i))
	}
}

func (d *decoder) entries(s, p *shape, v reflect.Value, head uint64) {
	switch {
	case head == headNil:
		v.SetZero()
		return
	case p.kind != kindMap:
		d.otherType(s, p)
	case head == headAgain:
		d.again(s, p, v)
		return
	}
	n, shared := d.length(head)
	m := d.into
	d.into = reflect.Value{}
	if !m.IsValid() {
		m = reflect.MakeMapWithSize(p.t, d.reserve(n))
	}
	v.Set(m)
	if shared {
		d.shared = append(d.shared, m)
	}
	key, value := d.takeSpare(p)
	for range n {
		key.SetZero()
		value.SetZero()
		d.value(s.key, p.key, key)
		d.value(s.elem, p.elem, value)
		m.SetMapIndex(key, value)
	}
	d.spare[p] = append(d.spare[p], [2]reflect.Value{key, value})
	if m.Len() != n && !mayMerge(s.key, p.key) {
		d.misfit(fmt.Sprintf("a %v with two keys that become one", s), p)
	}
}

// mayMerge reports whether two keys of an unchanged type can differ only in what no snapshot has. A refusal
// would leave the build that has written them without a state.
func mayMerge(s, p *shape) bool {
	hides := func(part *shape) bool { return part.kind == kindCoded || part.kind == kindTime || part.omits }
	return s.name == p.name && (p.kind == kindInterface || p.kind == kindError || p.reaches(hides))
}

// takeSpare returns variables for a key and a value of a map.
func (d *decoder) takeSpare(p *shape) (key, value reflect.Value) {
	spare := d.spare[p]
	if len(spare) == 0 {
		return reflect.New(p.key.t).Elem(), reflect.New(p.elem.t).Elem()
	}
	d.spare[p] = spare[:len(spare)-1]
	return spare[len(spare)-1][0], spare[len(spare)-1][1]
}

// heldShape reads the code of an interface. It returns nil for nil, and for bytes of the library.
func (d *decoder) heldShape() (s *shape, library []byte) {
	switch code := d.text(); code {
	case "":
		return nil, nil
	case libraryCode:
		return nil, d.bytes()
	default:
		if d.codes[code] == nil {
			t, _ := typeOf(code)
			d.codes[code] = shapeOf(t, options{})
		}
		return d.codes[code], nil
	}
}

func (d *decoder) held(p *shape, v reflect.Value) {
	v.SetZero()
	switch s, library := d.heldShape(); {
	case library != nil:
		if err := byLibrary.decode(v, library); err != nil {
			d.misfit(fmt.Sprintf("an extension of MessagePack (%v)", err), p)
		}
	case s == nil:
	case p.kind == kindInterface:
		d.hold(s, s, p, v)
	default:
		d.value(s, p, v)
	}
}

// hold reads a value into an interface, where it gets the shape as.
func (d *decoder) hold(s, as, p *shape, v reflect.Value) {
	if !as.t.AssignableTo(p.t) {
		d.otherType(s, p)
	}
	value := reflect.New(as.t).Elem()
	d.value(s, as, value)
	v.Set(value)
}
