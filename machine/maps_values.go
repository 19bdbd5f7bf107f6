package machine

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

// orderly writes the bytes of the library, but sorts the entries of each map by their bytes.
type orderly struct {
	bytes.Buffer
	e *msgpack.Encoder
}

func newOrderly() *orderly {
	o := &orderly{}
	o.e = newEncoder(&o.Buffer)
	return o
}

func (o *orderly) value(v reflect.Value) error {
	if !refers(v.Type()) || v.IsZero() || encodesItself(v.Type()) {
		return o.e.EncodeValue(v)
	}
	switch v.Kind() {
	case reflect.Map:
		return o.entries(v)
	case reflect.Struct:
		return o.fields(v)
	case reflect.Slice, reflect.Array:
		err := o.e.EncodeArrayLen(v.Len())
		for i := 0; i < v.Len() && err == nil; i++ {
			err = o.value(v.Index(i))
		}
		return err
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
// those again that may hold a map.
func (o *orderly) fields(s reflect.Value) error {
	from := o.Len()
	if err := o.e.EncodeValue(s); err != nil {
		return err
	}
	plain := o.take(from)
	d := msgpack.NewDecoder(strings.NewReader(plain))
	n, notMap := d.DecodeMapLen()
	if notMap != nil { // A tag has made it an array.
		_, err := o.WriteString(plain)
		return err
	}
	err := o.e.EncodeMapLen(n)
	for ; n > 0 && err == nil; n-- {
		name, noName := d.DecodeString()
		raw, noValue := d.DecodeRaw()
		err = cmp.Or(noName, noValue, o.e.EncodeString(name))
		if field := fieldCalled(s, name); field.IsValid() && refers(field.Type()) {
			err = cmp.Or(err, o.value(field))
		} else {
			o.Write(raw)
		}
	}
	return err
}

// fieldCalled finds a field by its name in an image. The result is invalid if the field is absent.
func fieldCalled(s reflect.Value, name string) reflect.Value {
	for _, f := range reflect.VisibleFields(s.Type()) {
		tag, _, _ := strings.Cut(f.Tag.Get("msgpack"), ",")
		if cmp.Or(tag, f.Name) == name && (f.IsExported() || f.Anonymous) {
			field, _ := s.FieldByIndexErr(f.Index) // An embedded pointer may be nil.
			return field
		}
	}
	return reflect.Value{}
}

// toUTC moves the times within a decoded value to UTC. In the zone of the process, replicas would print them
// differently, and find no entry under a time as a key.
func toUTC(v reflect.Value) {
	switch v.Kind() {
	case reflect.Pointer:
		toUTC(v.Elem())
	case reflect.Interface:
		if v.CanSet() && !v.IsNil() {
			v.Set(inUTC(v.Elem()))
		}
	case reflect.Map:
		if v.CanSet() && v.Len() > 0 {
			moved := reflect.MakeMapWithSize(v.Type(), v.Len())
			for key, value := range v.Seq2() {
				moved.SetMapIndex(inUTC(key), inUTC(value))
			}
			v.Set(moved)
		}
	case reflect.Slice, reflect.Array:
		if v.Type().Elem().Kind() == reflect.Uint8 {
			return
		}
		for i := range v.Len() {
			toUTC(v.Index(i))
		}
	case reflect.Struct:
		if v.Type() == reflect.TypeFor[time.Time]() {
			if v.CanSet() {
				t, _ := reflect.TypeAssert[*time.Time](v.Addr())
				*t = t.UTC()
			}
			return
		}
		for _, field := range v.Fields() {
			toUTC(field)
		}
	default:
	}
}

// inUTC is toUTC for a value that cannot be set. It returns a copy.
func inUTC(v reflect.Value) reflect.Value {
	moved := reflect.New(v.Type()).Elem()
	moved.Set(v)
	toUTC(moved)
	return moved
}
