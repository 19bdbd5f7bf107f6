package untyped

import (
	"bytes"
	"cmp"
	"fmt"
	"reflect"
	"slices"

	"github.com/vmihailenco/msgpack/v5"
)

// No type shows what the library makes of a value with its own encoding, or of an interface. So this file
// tries such values out.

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
func (p *planner) restored(at site, v reflect.Value) reflect.Value {
	back, err := p.trip.of(at, v)
	p.err = cmp.Or(p.err, err)
	return back
}

// trip sends values through the library and back.
type trip struct {
	buffer bytes.Buffer // It keeps the bytes of the last value.
	unread bytes.Reader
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
	back = reflect.New(at.Type).Elem()
	return back, at.try(func() error {
		if err := t.e.EncodeValue(v); err != nil {
			return err
		}
		t.unread.Reset(t.buffer.Bytes())
		t.d.Reset(&t.unread)
		return t.d.DecodeValue(back)
	})
}

// These refuse a struct that exports nothing.
const (
	comesBackEmpty = "it would come back empty"
	exportOrEncode = "export its fields, or add MarshalBinary and UnmarshalBinary; if the type is not " +
		"yours, store its data in a slice or a map, and " + seeRecipe
	seeRecipe = `rebuild it in Restore (see "A heap or an index" in docs/machines.md)`
)

// restorerOf is restored for a value with its own encoding. The result keeps the zones of its times. It
// refuses a value that has lost more than its methods can have meant to omit.
func (p *planner) restorerOf(at site) func(v reflect.Value) reflect.Value {
	written, omitted := stateFields(at.Type)
	var beside []reflect.StructField // The methods of an embedded type know nothing of these.
	embedded := func(f reflect.StructField) bool { return f.Anonymous && encodesItself(f.Type) }
	if at.Type.Kind() == reflect.Struct && slices.ContainsFunc(reflect.VisibleFields(at.Type), embedded) {
		beside = slices.DeleteFunc(append(written, omitted...), embedded)
	}
	hasMethods := encodesItself(at.Type)
	hides := func(v reflect.Value) bool {
		return !hasMethods && slices.ContainsFunc(omitted, func(f reflect.StructField) bool {
			return !f.IsExported() && !v.FieldByIndex(f.Index).IsZero()
		})
	}
	times := newZones()
	return func(v reflect.Value) reflect.Value {
		back := p.restored(at, v)
		if hides(v) && !hides(back) && !callsEqual(v, back) {
			p.fail(at, comesBackEmpty, exportOrEncode)
		}
		if at.Type.PkgPath() == "regexp" && !back.IsZero() && !isSame(v, back) { // It has no exact form.
			p.fail(at, "it would lose the rule of the longest match", "store its pattern, and "+seeRecipe)
		}
		for _, f := range beside {
			switch i := f.Index[0]; {
			case v.Field(i).IsZero(), !back.Field(i).IsZero(), callsEqual(v.Field(i), back.Field(i)):
			case f.IsExported():
				p.fail(at, "the methods of its embedded type omit "+f.Name, "give the embedded field a name")
			case isMissed(f, true):
				p.fail(siteOf(at.Type, f), "the methods of the embedded type omit it",
					"export it, and give the embedded field a name")
			}
		}
		times.forget()
		times.align(v, back)
		return back
	}
}
