package typed

import (
	"errors"
	"math"
	"reflect"

	"github.com/zeebo/xxh3"
)

// A digest must be the same at all correct replicas, also at one that has once restored a snapshot of format
// 1. So it leaves out all that such a restore or the process can change:
//
//   - the zones of times, and which memory is shared;
//   - whether an empty slice or map is nil, and whether an embedded pointer to a zero struct is;
//   - all that the methods of a coded type omit, and the fields of a protobuf message that the build lacks.
//
// A zero value has the hash 0, and a struct sums the hashes of its fields. So neither an added field that is
// zero nor the order of the fields changes a digest. Replicas of different builds compare these hashes, so
// they must stay as they are.

// mix hashes two numbers.
func mix(a, b uint64) uint64 {
	x := a*0x9e3779b97f4a7c15 + b + 0x632be59bd9b4e019
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}

const (
	// cyclicReach is how many pointers and maps deep the digest of a state with a cycle looks. Without such a
	// bound, the hash would depend on where a walk enters the cycle, or on what is shared.
	cyclicReach = 8
	// keyReach is the same for the order of a map's keys.
	keyReach = 2
)

var errCyclic = errors.New("machine: the state has a cycle")

// hasher hashes the values of a capture.
type hasher struct {
	*capture
	walk
	audit
	sorts bool // The hashes order the keys of a map. They then tell zones apart, and skip the reading back.
	reach int  // So many more pointers and maps are followed. It is negative without a bound.
	known map[visit]*uint64
	helds helds
}

// visit is a shared reference, with the reach that was left there. Its hash is nil while it is being
// computed.
type visit struct {
	reference
	reach int
}

func newHasher(c *capture, sorts bool) *hasher {
	h := &hasher{capture: c, sorts: sorts, reach: -1, known: map[visit]*uint64{}, helds: helds{}}
	if sorts {
		h.reach = keyReach
	}
	return h
}

func (c *capture) digest() (sum uint64) {
	within := func(reach int) {
		h := newHasher(c, false)
		h.reach = reach
		h.begin(c.loan)
		sum = h.value(c.root, c.pointer)
		h.finish(c.loan)
	}
	if err := guarded(func() { within(-1) }); errors.Is(err, errCyclic) {
		within(cyclicReach)
	} else {
		check(err)
	}
	return sum
}

func (h *hasher) value(s *shape, v reflect.Value) (sum uint64) {
	h.enter(s)
	switch s.kind {
	case kindBool:
		if v.Bool() {
			sum = 1
		}
	case kindInt:
		sum = uint64(v.Int())
	case kindUint, kindByte:
		sum = v.Uint()
	case kindFloat:
		if f := v.Float(); f != 0 || h.sorts {
			sum = math.Float64bits(f)
		}
	case kindString:
		if v.Len() > 0 {
			sum = xxh3.HashString(v.String())
		}
	case kindTime:
		sum = h.time(v)
	case kindStruct:
		for _, f := range s.fields {
			sum += h.field(f, v)
		}
	case kindArray, kindSlice:
		sum = h.elements(s, v)
	case kindCoded:
		sum = h.coded(s, v, false)
	case kindPointer, kindMap:
		sum = h.follow(s, v, false)
	case kindInterface, kindError:
		sum = h.held(s, v)
	default:
	}
	h.levels--
	return sum
}

func (h *hasher) time(v reflect.Value) (sum uint64) {
	t := timeIn(v)
	if !t.IsZero() {
		sum = mix(uint64(t.Unix()), uint64(t.Nanosecond()))
	}
	if h.sorts {
		_, offset := t.Zone()
		sum = mix(mix(sum, uint64(offset)), xxh3.HashString(t.Location().String()))
	}
	return sum
}

func (h *hasher) field(f *field, of reflect.Value) (sum uint64) {
	outer := h.at
	h.at = f
	switch s := f.shape; {
	case f.private && !f.embedded: // It is unknownFields.
	case f.embedded && s.kind == kindPointer:
		sum = h.follow(s, f.of(of), true)
	case f.optional && s.kind == kindCoded:
		sum = h.coded(s, f.of(of), true)
	default:
		sum = h.value(s, f.of(of))
	}
	h.at = outer
	if sum == 0 {
		return 0
	}
	return mix(xxh3.HashString(f.name), sum)
}

func (h *hasher) elements(s *shape, list reflect.Value) (sum uint64) {
	n := list.Len()
	switch {
	case n == 0 || s.elem.kind == kindByte && s.kind == kindArray && list.IsZero():
		return 0
	case s.elem.kind == kindByte:
		sum = xxh3.Hash(list.Bytes())
		if h.covers(s) {
			h.sum += termOf(list.Bytes(), sum)
		}
		return sum
	case s.kind == kindSlice:
		sum = mix(0, uint64(n))
	}
	for i := range n {
		if element := h.value(s.elem, list.Index(i)); element != 0 {
			sum += mix(mix(0, uint64(i)), element)
		}
	}
	return sum
}

// follow hashes a pointer or a map. It hashes a shared one only once.
func (h *hasher) follow(s *shape, v reflect.Value, embedded bool) (sum uint64) {
	if v.IsNil() || h.reach == 0 {
		return 0
	}
	var l *listing
	at := visit{reach: h.reach}
	if s.kind == kindMap {
		at.reference = mapReference(s, v)
		l = h.listings[at.reference]
	} else {
		at.reference = listReference(s, v)
	}
	shared := l != nil && l.shared || l == nil && h.places[at.reference] != nil
	switch known, met := h.known[at]; {
	case met && known == nil:
		check(errCyclic)
	case met:
		sum = *known
	default:
		sum = h.behind(s, v, l, at, shared)
	}
	if l == nil && !embedded {
		return mix(1, sum)
	}
	return sum
}

func (h *hasher) behind(s *shape, v reflect.Value, l *listing, at visit, shared bool) (sum uint64) {
	if shared {
		h.known[at] = nil
	}
	if h.reach > 0 {
		h.reach--
	}
	if l == nil {
		sum = h.value(s.elem, v.Elem())
	} else {
		h.begin(l.loan)
		for i := range l.length {
			sum += mix(mix(0, h.value(s.key, l.keys.at(i))), h.value(s.elem, l.values.at(i)))
		}
		h.finish(l.loan)
	}
	h.reach = at.reach
	if shared {
		h.known[at] = new(sum)
	}
	return sum
}

func (h *hasher) held(s *shape, v reflect.Value) uint64 {
	if v.IsNil() {
		return 0
	}
	if s.kind == kindError {
		err, _ := reflect.TypeAssert[error](v)
		return xxh3.HashString(err.Error())
	}
	in := h.helds.of(s, v)
	if in.shape == nil {
		return xxh3.Hash(h.forms[valueReference(s, v)].bytes)
	}
	sum := h.value(in.shape, inside(in.shape, v))
	if sum == 0 && in.shape.elem != nil { // Format 1 drops an empty slice or map under omitempty.
		return 0
	}
	return mix(xxh3.HashString(in.code), sum)
}

// coded hashes a value as its methods bring it back. Optional says that its field has the option omitempty.
func (h *hasher) coded(s *shape, v reflect.Value, optional bool) uint64 {
	f := h.formIn(&h.walk, s, v)
	switch {
	case f == s.methods.zero():
		return 0
	case f.failed, h.sorts && f.as == asKind:
		return h.value(s.elem, v)
	case h.sorts:
		sum := xxh3.Hash(f.bytes)
		for _, i := range f.changed {
			sum += h.field(s.elem.fields[i], v)
		}
		return sum
	}
	if sum := normal(s, f, optional); sum != s.methods.zeroSum() {
		return sum
	}
	return 0
}

// normal hashes what the methods make of a value. Their bytes may have the zone of a time, so a value with
// times is hashed by its kind.
func normal(s *shape, f *form, optional bool) (sum uint64) {
	back := reflect.New(s.t)
	if f.failed || s.way.decode(back.Elem(), f.bytes) != nil {
		return 0
	}
	if z, is := reflect.TypeAssert[interface{ IsZero() bool }](back); optional && is && z.IsZero() {
		return 0
	}
	byKind := func() { sum = capturePart(s.elem, back.Elem()).digest() }
	if s.methods.timed() && s.methods.visible() && guarded(byKind) == nil {
		return sum
	}
	again, err := s.way.encode(back.Elem())
	if err != nil {
		again = f.bytes
	}
	return xxh3.Hash(again)
}
