package imaging

import (
	"encoding/gob"
	"math/big"
	"reflect"
	"slices"
	"strings"

	"github.com/vmihailenco/msgpack/v5"
)

// The methods of a type may lose a part of its value. The text of a net.IP lacks its length, and that of a
// big.Float its precision. An entry must keep the bytes of these methods, because all releases read and hash
// them. So the lost part travels among the zones, as an amendment. Its step is
//
//	toExact, the name of a field or nothing for the whole value, toExact, the bytes of exactOf
//
// That step leads nowhere, so a build that knows no amendments skips it.
const toExact = "="

// hasGob reports whether a type has the methods of gob, which keep all of a value. Those of a big.Int and a
// big.Rat would add nothing to their texts, and the latter have two forms of an integer.
func hasGob(t reflect.Type) bool {
	exact := t == reflect.TypeFor[big.Int]() || t == reflect.TypeFor[big.Rat]()
	return has[gob.GobEncoder](t) && has[gob.GobDecoder](t) && !exact
}

func isPlain(t reflect.Type) bool { return hasOrder(t) || isText(t) || t.Kind() == reflect.Bool }

// exactParts returns the parts of a type that an amendment can have. A part without a name is the whole.
func (z *zones) exactParts(t reflect.Type) []reflect.StructField {
	parts, known := z.parts[t]
	switch {
	case known, mayHoldTime(t):
	case isPlain(t), hasGob(t):
		parts = []reflect.StructField{{}}
	case t.Kind() == reflect.Struct:
		parts = writtenFields(t)
		parts = slices.DeleteFunc(parts, func(f reflect.StructField) bool { return !isPlain(f.Type) })
	}
	z.parts[t] = parts
	return parts
}

func partOf(v reflect.Value, part reflect.StructField) reflect.Value {
	if part.Name == "" {
		return v
	}
	return v.Field(part.Index[0])
}

// exactOf writes a plain part as if it had no methods, and any other by GobEncode.
func (z *zones) exactOf(part reflect.Value) string {
	if !isPlain(part.Type()) {
		e, _ := reflect.TypeAssert[gob.GobEncoder](part.Addr())
		exact, _ := e.GobEncode() // After an error, GobDecode fails too.
		return string(exact)
	}
	if isEmptyCollection(part) {
		return emptyBytes
	}
	_ = z.keys.byKind(part.Type())(part) // A buffer never fails.
	return z.keys.take(0)
}

// setExact reads the bytes of exactOf. It panics if they are of another type.
func setExact(part reflect.Value, exact string) error {
	if !isPlain(part.Type()) {
		part.SetZero()
		d, _ := reflect.TypeAssert[gob.GobDecoder](part.Addr())
		return d.GobDecode([]byte(exact))
	}
	plain, err := msgpack.NewDecoder(strings.NewReader(exact)).DecodeInterfaceLoose()
	part.Set(reflect.ValueOf(plain).Convert(part.Type()))
	return err
}

// amendments returns those that turn what has come back into the original, and their result. There are none
// if a struct has also lost other fields, because its methods then omit them on purpose.
func (z *zones) amendments(was, back reflect.Value) (exact reflect.Value, notes []zoned) {
	parts := z.exactParts(was.Type())
	amends := len(parts) > 0 && !isSame(was, back) && succeeds(func() bool {
		for _, part := range parts {
			if lost := z.exactOf(partOf(was, part)); lost != z.exactOf(partOf(back, part)) {
				notes = append(notes, zoned{Step: toExact + part.Name + toExact + lost})
			}
		}
		exact = addressable(back)
		return notes != nil && z.amend(exact, notes) && (parts[0].Name == "" || isSame(was, exact))
	})
	if !amends {
		return back, nil
	}
	return exact, notes
}

// amendmentsOf returns those that a restore needs for a value.
func (z *zones) amendmentsOf(v reflect.Value) (notes []zoned) {
	v = addressable(v)
	if back, err := z.keys.trip.of(site{Type: v.Type()}, v); err == nil {
		_, notes = z.amendments(v, back)
	}
	return notes
}

// amend sets a decoded value, unless its methods would not make that value of the result. The amendments are
// then of an earlier type.
func (z *zones) amend(v reflect.Value, notes []zoned) bool {
	return succeeds(func() bool {
		exact := addressable(v)
		for _, part := range z.exactParts(v.Type()) {
			for _, note := range notes {
				lost, is := strings.CutPrefix(note.Step, toExact+part.Name+toExact)
				if is && setExact(partOf(exact, part), lost) != nil {
					return false
				}
			}
		}
		back, err := z.keys.trip.of(site{Type: v.Type()}, exact)
		if err != nil || !isSame(v, back) && z.encoded(v) != z.encoded(back) {
			return false
		}
		v.Set(exact)
		return true
	})
}
