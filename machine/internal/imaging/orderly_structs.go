package imaging

import (
	"cmp"
	"reflect"
	"slices"
	"strings"

	"github.com/vmihailenco/msgpack/v5"
)

// ofStruct writes an ordinary struct field by field. Any other takes two passes.
func (o *orderly) ofStruct(t reflect.Type) write {
	l := o.layouts.of(t)
	if isOneWay(t) || o.isRegular(t, l) {
		return o.fieldByField(l, func(field reflect.Type) write { return o.writerOf(field).run })
	}
	oneWay, hasMap, hasPointer := reaches(t, isOneWay), holds(t, isMap), holds(t, isCodedPointer)
	mayBeWrong := func(plain string) bool {
		return oneWay || hasMap || hasPointer && strings.Contains(plain, encodedNil)
	}
	return func(s reflect.Value) error {
		if s.IsZero() && !oneWay {
			return o.e.EncodeValue(s)
		}
		return o.irregular(s, l, mayBeWrong)
	}
}

// isRegular reports whether the library writes just the layout of a struct, and reads it back. Only a trial
// shows whether a function is registered for the type.
func (o *orderly) isRegular(t reflect.Type, l *layout) bool {
	hidden := func(s slot) bool { return !s.field.IsExported() }
	if len(l.shadowed()) > 0 || slices.ContainsFunc(l.written, hidden) || reaches(t, interns) {
		return false
	}
	ofZero := func(w write) string {
		from := o.Len()
		succeeds(func() bool { return w(reflect.New(t).Elem()) == nil }) // A method may reject zero.
		return o.take(from)
	}
	byLibrary := o.fieldByField(l, func(reflect.Type) write { return o.e.EncodeValue })
	return ofZero(byLibrary) == ofZero(o.e.EncodeValue)
}

// interns reports whether a type is a struct with the option intern on some field.
func interns(t reflect.Type) bool {
	return t.Kind() == reflect.Struct && slices.ContainsFunc(allFields(t),
		func(f reflect.StructField) bool { return tagOf(f).HasOption("intern") })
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
			err = o.e.EncodeMapLen(o.layouts.countFields(s, l))
		}
		for i := 0; i < len(writers) && err == nil; i++ {
			at := &l.written[i]
			field := at.in(s)
			if !l.isArray {
				if o.layouts.omits(l, at, field) {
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
func (o *orderly) irregular(s reflect.Value, l *layout, mayBeWrong func(plain string) bool) error {
	from := o.Len()
	if err := o.e.EncodeValue(s); err != nil {
		return err
	}
	plain := o.take(from)
	d := msgpack.NewDecoder(strings.NewReader(plain))
	if l.isArray {
		// A second interned string would only refer to the first.
		again := mayBeWrong(plain) && len(o.interned) == 0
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

// field writes a field again unless its type is plain. Otherwise it writes raw, the library's bytes.
func (o *orderly) field(s reflect.Value, at slot, raw []byte) error {
	if at.field.Type != nil && !o.writerOf(at.field.Type).plain {
		if field, behindNil := s.FieldByIndexErr(at.field.Index); behindNil == nil {
			return o.value(field)
		}
	}
	_, err := o.Write(raw)
	return err
}
