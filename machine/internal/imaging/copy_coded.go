package imaging

import (
	"bytes"
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"time"

	"github.com/vmihailenco/msgpack/v5"
)

// The copier cannot see what the library makes of a type with its own encoding, or of an interface. So this
// file tries such values out.

// try turns an error or a panic of encoding and decoding into a refusal.
func (at site) try(code func() error) (err error) {
	defer func() {
		if why := cmp.Or[any](recover(), err); why != nil {
			err = at.refusal(fmt.Sprintf("it would not come back (%v)", why), "use a concrete type with "+
				"named, exported fields, or with an UnmarshalBinary that reads all that MarshalBinary writes")
		}
	}()
	return code()
}

// restored encodes a value, and decodes it again.
func (c *copier) restored(at site, v reflect.Value) reflect.Value {
	back, err := c.trip.of(at, v)
	c.err = cmp.Or(c.err, err)
	return back
}

// trip sends values through the library and back.
type trip struct {
	buffer bytes.Buffer
	e      *msgpack.Encoder
	d      *msgpack.Decoder
}

func (t *trip) of(at site, v reflect.Value) (back reflect.Value, err error) {
	if t.e == nil {
		t.e, t.d = msgpack.NewEncoder(nil), msgpack.NewDecoder(nil)
	}
	t.buffer.Reset()
	t.e.Reset(&t.buffer) // The option intern leaves a dictionary in both.
	t.e.UseCompactInts(true)
	t.d.Reset(&t.buffer)
	back = reflect.New(at.Type).Elem()
	return back, at.try(func() error {
		if err := t.e.EncodeValue(v); err != nil {
			return err
		}
		return t.d.DecodeValue(back)
	})
}

// These refuse a struct that exports nothing.
const (
	comesBackEmpty = "it would come back empty"
	exportOrEncode = "export its fields, or add MarshalBinary and UnmarshalBinary"
)

// byEncoding copies a value whose methods, or functions registered with the library, know its inside.
func (c *copier) byEncoding(at site) detach {
	var beside []reflect.StructField // The methods of an embedded type know nothing of these.
	embedded := func(f reflect.StructField) bool { return f.Anonymous && encodesItself(f.Type) }
	if at.Type.Kind() == reflect.Struct && slices.ContainsFunc(reflect.VisibleFields(at.Type), embedded) {
		written, omitted := stateFields(at.Type)
		beside = slices.DeleteFunc(append(written, omitted...), embedded)
	}
	var hidden []reflect.StructField
	if !encodesItself(at.Type) {
		_, hidden = stateFields(at.Type)
	}
	hides := func(v reflect.Value) bool {
		return slices.ContainsFunc(hidden, func(f reflect.StructField) bool {
			return !f.IsExported() && !v.FieldByIndex(f.Index).IsZero()
		})
	}
	times := newZones()
	timed := times.isTimed(at.Type)
	c.replaces = true
	return func(v reflect.Value) {
		if v.IsZero() {
			c.doubts = true // Its struct may omit it.
			return
		}
		back := c.restored(at, v)
		if hides(v) && !hides(back) && !callsEqual(v, back) {
			c.fail(at, comesBackEmpty, exportOrEncode)
		}
		for _, f := range beside {
			switch i := f.Index[0]; {
			case v.Field(i).IsZero(), !back.Field(i).IsZero(), callsEqual(v.Field(i), back.Field(i)):
			case f.IsExported():
				c.fail(at, "the methods of its embedded type omit "+f.Name, "give the embedded field a name")
			case holdsState(f.Type):
				c.fail(siteOf(at.Type, f), "the methods of the embedded type omit it",
					"export it, and give the embedded field a name")
			}
		}
		if timed {
			times.seen.forget()
			times.copyZones(v, back)
		}
		v.Set(back)
	}
}

// ofInterface refuses a value that would come back with another type. An error keeps only its text.
func (c *copier) ofInterface(at site) detach {
	c.replaces = true
	if at.Type == reflect.TypeFor[error]() {
		return func(v reflect.Value) {
			if !v.IsNil() {
				v.Set(c.restored(at, v))
			}
		}
	}
	return func(v reflect.Value) {
		if v.IsNil() {
			return
		}
		held := site{v.Elem().Type(), at.name}
		if d := c.plan(held); d != nil {
			v.Set(c.copied(d, v.Elem()))
		}
		if c.err != nil || c.paused || at.Type.NumMethod() == 0 && keepsItsType(v.Elem()) {
			return
		}
		if back := c.restored(at, v); c.err == nil && (back.IsNil() || back.Elem().Type() != held.Type) {
			c.fail(held, fmt.Sprintf("an interface forgets that type, so it would come back as %T",
				back.Interface()), "use a concrete type in place of the interface")
		}
	}
}

// keepsItsType reports whether a value surely comes back with its type in an interface. The type of an
// integer follows its value.
func keepsItsType(v reflect.Value) bool {
	switch v.Type() {
	case reflect.TypeFor[bool](), reflect.TypeFor[string](), reflect.TypeFor[float64](),
		reflect.TypeFor[time.Time]():
		return true
	case reflect.TypeFor[[]any](), reflect.TypeFor[map[string]any]():
		return !v.IsNil()
	default:
		return false
	}
}
