package imaging

import (
	"bytes"
	"cmp"
	"encoding"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/vmihailenco/msgpack/v5"
)

// The library writes the entries of a map in any order, and reads a time in the zone of the process. This
// file corrects both within the values of MapImage and RestoreMap.

// refers reports whether a value of the type can hold a map, a pointer or an interface. The types that
// enclose it are in path.
func refers(t reflect.Type, path ...reflect.Type) bool {
	if t == reflect.TypeFor[time.Time]() || slices.Contains(path, t) {
		return false
	}
	switch t.Kind() {
	case reflect.Map, reflect.Pointer, reflect.Interface:
		return true
	case reflect.Slice, reflect.Array:
		return refers(t.Elem(), append(path, t)...)
	case reflect.Struct:
		if !t.Comparable() && encodesItself(t) {
			return true // Its methods may change a slice in place, as those of big.Int do.
		}
		for field := range t.Fields() {
			if refers(field.Type, append(path, t)...) {
				return true
			}
		}
	default:
	}
	return false
}

// holds is refers for the types that fit. An interface can hold each of them.
func holds(t reflect.Type, fits func(reflect.Type) bool) bool {
	seen := map[reflect.Type]bool{} // Types that refer to each other have exponentially many paths.
	var reaches func(t reflect.Type) bool
	reaches = func(t reflect.Type) bool {
		if seen[t] || !refers(t) {
			return false
		}
		seen[t] = true
		switch {
		case fits(t) || t.Kind() == reflect.Interface:
			return true
		case t.Kind() == reflect.Struct:
			written, _ := stateFields(t)
			return slices.ContainsFunc(written, func(f reflect.StructField) bool { return reaches(f.Type) })
		default:
			return reaches(t.Elem())
		}
	}
	return reaches(t)
}

func isMap(t reflect.Type) bool { return t.Kind() == reflect.Map }

// encodesItself reports whether the library leaves a type to its methods.
func encodesItself(t reflect.Type) bool {
	return t.Kind() == reflect.Interface && t.NumMethod() > 0 || has[msgpack.CustomEncoder](t) ||
		has[msgpack.Marshaler](t) || has[encoding.BinaryMarshaler](t) || has[encoding.TextMarshaler](t)
}

func decodesItself(t reflect.Type) bool {
	return has[msgpack.CustomDecoder](t) || has[msgpack.Unmarshaler](t) ||
		has[encoding.BinaryUnmarshaler](t) || has[encoding.TextUnmarshaler](t)
}

func has[I any](t reflect.Type) bool {
	return t.Implements(reflect.TypeFor[I]()) || reflect.PointerTo(t).Implements(reflect.TypeFor[I]())
}

// orderly writes the bytes of the library, but sorts the entries of each map by their bytes. It also keeps
// a pointer from being written as nil.
type orderly struct {
	bytes.Buffer
	e        *msgpack.Encoder
	layouts  map[reflect.Type]*layout
	interned map[string]int // The strings that the option intern writes only once.
}

func newOrderly() *orderly {
	o := &orderly{layouts: map[reflect.Type]*layout{}, interned: map[string]int{}}
	o.e = msgpack.NewEncoder(nil)
	o.e.ResetDict(&o.Buffer, o.interned)
	o.e.UseCompactInts(true)
	return o
}

func (o *orderly) value(v reflect.Value) error {
	if !refers(v.Type()) || v.IsZero() {
		return o.e.EncodeValue(v)
	}
	switch kind, coded := v.Kind(), encodesItself(v.Type()); {
	case coded && kind == reflect.Pointer:
		_, err := o.pointer(v)
		return err
	case coded:
		return o.e.EncodeValue(v)
	case kind == reflect.Map:
		return o.entries(v)
	case kind == reflect.Struct:
		return o.fields(v)
	case kind == reflect.Slice, kind == reflect.Array:
		err := o.e.EncodeArrayLen(v.Len())
		for i := 0; i < v.Len() && err == nil; i++ {
			err = o.value(v.Index(i))
		}
		return err
	case kind == reflect.Pointer:
		return o.plainPointer(v)
	default:
		return o.value(v.Elem())
	}
}

// take removes and returns what was written from an offset on.
func (o *orderly) take(from int) string {
	defer o.Truncate(from)
	return string(o.Bytes()[from:])
}

func (o *orderly) entries(m reflect.Value) error {
	err := o.e.EncodeMapLen(m.Len())
	from, entries := o.Len(), make([]string, 0, m.Len())
	key, value := reflect.New(m.Type().Key()).Elem(), reflect.New(m.Type().Elem()).Elem()
	for entry := m.MapRange(); entry.Next(); {
		key.SetIterKey(entry)
		value.SetIterValue(entry)
		err = cmp.Or(err, o.value(key), o.value(value))
		entries = append(entries, o.take(from))
	}
	slices.Sort(entries)
	for _, entry := range entries {
		o.WriteString(entry)
	}
	return err
}

// fields lets the library choose the fields of a struct, with their names and their order. It then writes
// those again that may hold a map or a pointer.
func (o *orderly) fields(s reflect.Value) error {
	from := o.Len()
	if err := o.e.EncodeValue(s); err != nil {
		return err
	}
	if o.layouts[s.Type()] == nil {
		o.layouts[s.Type()] = layoutOf(s.Type())
	}
	plain, l := o.take(from), o.layouts[s.Type()]
	d := msgpack.NewDecoder(strings.NewReader(plain))
	if l.isArray {
		again := l.holdsMap || l.holdsPointer && strings.Contains(plain, encodedNil)
		again = again && len(o.interned) == 0 // A second interned string would only refer to the first.
		if n, notArray := d.DecodeArrayLen(); again && notArray == nil && n == len(l.written) {
			return o.unnamedFields(s, l, d)
		}
	} else if n, notMap := d.DecodeMapLen(); notMap == nil {
		return o.namedFields(s, l, d, n)
	}
	_, err := o.WriteString(plain) // As when a function that is registered with the library has written it.
	return err
}

func (o *orderly) unnamedFields(s reflect.Value, l *layout, plain *msgpack.Decoder) error {
	err := o.e.EncodeArrayLen(len(l.written))
	for _, at := range l.written {
		raw, noValue := plain.DecodeRaw()
		err = cmp.Or(err, noValue, o.field(s, at, raw))
	}
	return err
}

func (o *orderly) namedFields(s reflect.Value, l *layout, plain *msgpack.Decoder, n int) error {
	err := o.e.EncodeMapLen(n)
	names, values := make([]string, n), make([]msgpack.RawMessage, n)
	for i := range n {
		var noName, noValue error
		names[i], noName = plain.DecodeString()
		values[i], noValue = plain.DecodeRaw()
		err = cmp.Or(err, noName, noValue)
	}
	for i := 0; i < n && err == nil; i++ {
		at := l.sourceOf(names[i], slices.Contains(names[i+1:], names[i]))
		err = cmp.Or(o.e.EncodeString(names[i]), o.field(s, at, values[i]))
	}
	return err
}

// field writes a field again if it may hold a map or a pointer. Otherwise it writes raw, the library's bytes.
func (o *orderly) field(s reflect.Value, at slot, raw []byte) error {
	if at.field.Type != nil && refers(at.field.Type) {
		if field, behindNil := s.FieldByIndexErr(at.field.Index); behindNil == nil {
			return o.value(field)
		}
	}
	_, err := o.Write(raw)
	return err
}

// visited has the pointers that a walk through one value has followed. A type with its own encoding may
// decode itself into a cycle.
type visited map[[2]any]bool

// follow returns what a pointer points to. That is invalid for nil, and for a pointer that it has followed.
func (s *visited) follow(pointer reflect.Value) reflect.Value {
	self := [2]any{pointer.Type(), pointer.UnsafePointer()}
	if pointer.IsNil() || (*s)[self] {
		return reflect.Value{}
	}
	if *s == nil {
		*s = visited{}
	}
	(*s)[self] = true
	return pointer.Elem()
}

// toUTC moves the times within a decoded value to UTC. In the zone of the process, replicas would print them
// differently, and find no entry under a time as a key.
func (s *visited) toUTC(v reflect.Value) {
	switch v.Kind() {
	case reflect.Pointer:
		s.toUTC(s.follow(v))
	case reflect.Interface:
		if v.CanSet() && !v.IsNil() {
			v.Set(s.inUTC(v.Elem()))
		}
	case reflect.Map:
		if v.CanSet() && v.Len() > 0 {
			moved := reflect.MakeMapWithSize(v.Type(), v.Len())
			for key, value := range v.Seq2() {
				moved.SetMapIndex(s.inUTC(key), s.inUTC(value))
			}
			v.Set(moved)
		}
	case reflect.Slice, reflect.Array:
		if v.Type().Elem().Kind() == reflect.Uint8 {
			return
		}
		for i := range v.Len() {
			s.toUTC(v.Index(i))
		}
	case reflect.Struct:
		if v.Type() == reflect.TypeFor[time.Time]() {
			if v.CanSet() {
				t, _ := reflect.TypeAssert[*time.Time](v.Addr())
				*t = t.UTC()
			}
			return
		}
		for i := range v.NumField() { //nolint:modernize // Fields also describes each field, slowly.
			s.toUTC(v.Field(i))
		}
	default:
	}
}

// inUTC is toUTC for a value that cannot be set. It returns a copy.
func (s *visited) inUTC(v reflect.Value) reflect.Value {
	moved := addressable(v)
	s.toUTC(moved)
	return moved
}
