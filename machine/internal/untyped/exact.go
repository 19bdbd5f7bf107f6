package untyped

import (
	"bytes"
	"encoding/gob"
	"math/big"
	"reflect"
	"slices"
	"strings"

	"github.com/vmihailenco/msgpack/v5"
)

// The methods of a type may lose a part of its value. The text of a net.IP lacks its length, and that of a
// big.Float its precision. An entry must keep the bytes of these methods, because all releases read and hash
// them. So the lost part travels among the notes, as an amendment. Its step is
//
//	toExact, the name of a field or nothing for the whole value, toExact, the bytes of lostOf
const toExact = "="

func (n *note) amends() bool {
	return len(n.Within) > 0 && strings.HasPrefix(n.Within[0].Step, toExact)
}

// hasGob reports whether a type has the methods of gob, which keep all of a value. Those of a big.Int and a
// big.Rat would add nothing to their texts, and the latter have two forms of an integer.
func hasGob(t reflect.Type) bool {
	exact := t == reflect.TypeFor[big.Int]() || t == reflect.TypeFor[big.Rat]()
	return has[gob.GobEncoder](t) && has[gob.GobDecoder](t) && !exact
}

func isPlain(t reflect.Type) bool { return hasOrder(t) || isText(t) || t.Kind() == reflect.Bool }

// exactPartsOf returns the parts of a type that an amendment can have. A part without a name is the whole.
func exactPartsOf(t reflect.Type) []reflect.StructField {
	switch {
	case mayHoldTime(t):
		return nil
	case isPlain(t), hasGob(t):
		return []reflect.StructField{{}}
	}
	return slices.DeleteFunc(writtenFields(t), func(f reflect.StructField) bool { return !isPlain(f.Type) })
}

func partOf(v reflect.Value, name string) reflect.Value {
	if name == "" {
		return v
	}
	return v.FieldByName(name)
}

// exactOf writes a plain part as if it had no methods, and any other by GobEncode.
func (z *zones) exactOf(part reflect.Value) string {
	switch {
	case !isPlain(part.Type()):
		e, _ := reflect.TypeAssert[gob.GobEncoder](part.Addr())
		var exact []byte // After a failure, GobDecode fails too.
		succeeds(func() bool {
			exact, _ = e.GobEncode()
			return true
		})
		return string(exact)
	case isEmptyCollection(part):
		return emptyBytes
	}
	_ = z.keys.byKind(part.Type())(part) // A buffer never fails.
	return z.keys.take(0)
}

// lostOf returns the bytes that amend a part, or none if it has come back. If a short slice has only gained a
// prefix, they are just its length. Many values then have the same note, which an image has only once.
func (z *zones) lostOf(was, back reflect.Value) string {
	if was.Kind() == reflect.Slice && isText(was.Type()) {
		if n := was.Len(); n > 0 && n < min(back.Len(), 128) && bytes.HasSuffix(back.Bytes(), was.Bytes()) {
			return string(rune(n))
		}
	}
	if exact := z.exactOf(was); exact != z.exactOf(back) {
		return exact
	}
	return ""
}

// setExact reads the bytes of lostOf. It may panic if they are of another type.
func setExact(part reflect.Value, exact string) error {
	switch {
	case !isPlain(part.Type()):
		part.SetZero()
		d, _ := reflect.TypeAssert[gob.GobDecoder](part.Addr())
		return d.GobDecode([]byte(exact))
	case part.Kind() == reflect.Slice && len(exact) == 1:
		part.SetBytes(part.Bytes()[part.Len()-int(exact[0]):])
		return nil
	}
	var plain any
	err := msgpack.Unmarshal([]byte(exact), &plain)
	part.Set(reflect.ValueOf(plain).Convert(part.Type()))
	return err
}

// amended returns a copy of a value with some amendments, and whether they fit its type.
func amended(v reflect.Value, notes []note) (exact reflect.Value, fits bool) {
	exact = addressable(v)
	return exact, !slices.ContainsFunc(notes, func(n note) bool {
		rest, is := strings.CutPrefix(n.Step, toExact)
		name, lost, _ := strings.Cut(rest, toExact)
		return is && !succeeds(func() bool { return setExact(partOf(exact, name), lost) == nil })
	})
}

// amendments returns those that turn what has come back into the original. There are none if a struct has
// also lost other fields, because its methods then omit them on purpose, or if they would change nothing.
func (z *zones) amendments(was, back reflect.Value) (notes []note) {
	parts := traitsOf(was.Type()).exactParts
	if len(parts) == 0 || !isPlain(was.Type()) && isSame(was, back) {
		return nil
	}
	for _, part := range parts {
		if lost := z.lostOf(partOf(was, part.Name), partOf(back, part.Name)); lost != "" {
			notes = append(notes, note{Step: toExact + part.Name + toExact + lost})
		}
	}
	if isPlain(was.Type()) {
		return notes
	}
	exact, fits := amended(back, notes)
	if !fits || isSame(exact, back) || parts[0].Name != "" && !isSame(was, exact) {
		return nil
	}
	return notes
}

// amendmentsOf returns those that a restore needs for a value.
func (z *zones) amendmentsOf(v reflect.Value) []note {
	v = addressable(v)
	back, err := z.keys.trip.of(site{Type: v.Type()}, v)
	if err != nil {
		z.lossy = true
		return nil
	}
	emptied := back.IsZero() && !v.IsZero() // A pointer to it may be lost.
	z.lossy = z.lossy || emptied || z.keys.encoded(back) != z.keys.trip.buffer.String()
	return z.amendments(v, back)
}

// amend sets a decoded value, unless its methods would not make that value of the result. The amendments are
// then of an earlier type. One that has just fitted the type is not tried out again.
func (z *zones) amend(v reflect.Value, notes []note) {
	exact, fits := amended(v, notes)
	if fits && (len(notes) > 1 || z.fitted[v.Type()] != notes[0].Step) {
		back, err := z.keys.trip.of(site{Type: v.Type()}, exact)
		fits = err == nil && (isSame(v, back) || z.keys.encoded(v) == z.keys.encoded(back))
	}
	if fits {
		z.fitted[v.Type()] = notes[0].Step
		v.Set(exact)
	}
}
