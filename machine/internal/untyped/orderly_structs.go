package untyped

import (
	"cmp"
	"reflect"
	"slices"
	"strings"

	"github.com/vmihailenco/msgpack/v5"
)

// ofStruct writes an ordinary struct field by field. Any other takes two passes.
func (o *orderly) ofStruct(t reflect.Type) write {
	l := layoutOf(t)
	hidden := slices.ContainsFunc(l.written, func(s slot) bool { return !s.field.IsExported() })
	byLibrary, byFields, _ := zerosOf(t)
	if isOneWay(t) || !hidden && len(l.shadowed()) == 0 && !reaches(t, interns) && byLibrary == byFields {
		return o.fieldByField(l, func(field reflect.Type) write { return o.writerOf(field).run })
	}
	oneWay := reaches(t, isOneWay)
	return func(s reflect.Value) error {
		if s.IsZero() && !oneWay {
			return o.e.EncodeValue(s)
		}
		return o.irregular(s, l)
	}
}

// isRegistered reports whether the zero value of a struct is written in another form than its fields give.
// The library does not tell which functions are registered with it.
func isRegistered(t reflect.Type) bool {
	if t.Kind() != reflect.Struct || flattensForEver(t) || isOneWay(t) {
		return false
	}
	byLibrary, byFields, works := zerosOf(t)
	return works && byLibrary != byFields
}

// zerosOf writes the zero of a struct in two ways, and tells whether the library can.
func zerosOf(t reflect.Type) (byLibrary, byFields string, works bool) {
	o, zero := newOrderly(), reflect.New(t).Elem()
	fields := o.fieldByField(layoutOf(t), func(reflect.Type) write { return o.e.EncodeValue })
	works = succeeds(func() bool { return o.e.EncodeValue(zero) == nil }) // A method may reject zero.
	byLibrary = o.take(0)
	succeeds(func() bool { return fields(zero) == nil })
	return byLibrary, o.take(0), works
}

// interns reports whether a type is a struct with the option intern on some field.
func interns(t reflect.Type) bool {
	return hasField(t, func(f reflect.StructField) bool { return tagOf(f).HasOption("intern") })
}

func (o *orderly) fieldByField(l *layout, writerOf func(reflect.Type) write) write {
	writers, names := make([]write, len(l.written)), make([][]byte, len(l.written))
	for i, at := range l.written {
		writers[i] = writerOf(at.field.Type)
		names[i], _ = msgpack.Marshal(at.name) // A string never fails.
	}
	return func(s reflect.Value) error {
		var err error
		if l.isArray {
			err = o.e.EncodeArrayLen(len(writers))
		} else {
			err = o.e.EncodeMapLen(l.countFields(s))
		}
		for i := 0; i < len(writers) && err == nil; i++ {
			at := &l.written[i]
			field := at.in(s)
			if !l.isArray {
				if l.omits(at, field) {
					continue
				}
				o.Write(names[i])
			}
			if field.IsValid() {
				err = writers[i](field)
			} else {
				err = o.e.EncodeNil()
			}
		}
		return err
	}
}

// irregular lets the library choose the fields of a struct, with their names and their order. It then writes
// those again that the library would get wrong.
func (o *orderly) irregular(s reflect.Value, l *layout) error {
	from := o.Len()
	if err := o.e.EncodeValue(s); err != nil {
		return err
	}
	plain := o.take(from)
	d := msgpack.NewDecoder(strings.NewReader(plain))
	readCount, writeCount := d.DecodeMapLen, o.e.EncodeMapLen
	if l.isArray {
		readCount, writeCount = d.DecodeArrayLen, o.e.EncodeArrayLen
	}
	// A registered function may write anything. A second interned string would only refer to the first.
	n, err := readCount()
	if err != nil || l.isArray && (n != len(l.written) || len(o.interned) > 0) {
		_, err = o.WriteString(plain)
		return err
	}
	err = writeCount(n)
	names, values := make([]string, n), make([]msgpack.RawMessage, n)
	for i := 0; i < n && err == nil; i++ {
		if !l.isArray {
			err = d.Decode(&names[i])
		}
		raw, noValue := d.DecodeRaw()
		values[i], err = raw, cmp.Or(err, noValue)
	}
	for i := 0; i < n && err == nil; i++ {
		if l.isArray {
			err = o.field(s, l.written[i], values[i])
		} else {
			at := l.sourceOf(names[i], slices.Contains(names[i+1:], names[i]))
			err = cmp.Or(o.e.EncodeString(names[i]), o.field(s, at, values[i]))
		}
	}
	return err
}

// field writes a field again unless its type is plain. Otherwise it writes raw, the library's bytes.
func (o *orderly) field(s reflect.Value, at slot, raw []byte) error {
	if field := at.in(s); at.field.Type != nil && field.IsValid() && !o.writerOf(at.field.Type).plain {
		return o.value(field)
	}
	_, err := o.Write(raw)
	return err
}
