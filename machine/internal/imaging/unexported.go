package imaging

import (
	"bytes"
	"fmt"
	"reflect"
	"slices"

	"github.com/vmihailenco/msgpack/v5"
)

// The library leaves out each unexported field. The type alone shows that, so the refusal needs no value: it
// comes from the first Open of an empty machine, and from each image and restore.

// UnexportedError refuses a type with state in an unexported field.
type UnexportedError struct{ error }

// checkExported refuses the values of a map type if an image would lack a part of them.
func checkExported(m reflect.Type) error {
	value := pointedTo(m.Elem())
	if isOpaque(value) && holdsState(value) && !hasOwnEncoding(value) && !isMessage(value) {
		at := site{value, fmt.Sprintf("a value of %v", m)}
		return UnexportedError{at.refusal(comesBackEmpty, exportOrEncode)}
	}
	return checkWithin(value, map[reflect.Type]error{})
}

// checkWithin refuses an unexported field beside exported ones. A struct that exports nothing may be unset
// for ever, as a *time.Location often is. So the copier judges that by its values.
func checkWithin(t reflect.Type, seen map[reflect.Type]error) error {
	if err, known := seen[t]; known {
		return err
	}
	seen[t] = nil // For a type that contains itself.
	if err := checkParts(t, seen); err != nil && !isOpaque(t) && !hasOwnEncoding(t) {
		seen[t] = err
	}
	return seen[t]
}

func checkParts(t reflect.Type, seen map[reflect.Type]error) error {
	switch t.Kind() {
	case reflect.Map:
		if err := checkWithin(t.Key(), seen); err != nil {
			return err
		}
		return checkWithin(t.Elem(), seen)
	case reflect.Pointer, reflect.Slice, reflect.Array:
		return checkWithin(t.Elem(), seen)
	case reflect.Struct:
		return checkFields(t, seen)
	default:
		return nil
	}
}

func checkFields(t reflect.Type, seen map[reflect.Type]error) error {
	written, omitted := stateFields(t)
	for _, f := range omitted {
		if holdsState(f.Type) && !isMessage(t) {
			return refuseUnexported(t, f)
		}
	}
	for _, f := range written {
		if tagOf(f).HasOption("exported") {
			continue
		}
		if err := checkWithin(f.Type, seen); err != nil {
			return err
		}
	}
	return nil
}

func refuseUnexported(owner reflect.Type, f reflect.StructField) error {
	return UnexportedError{fmt.Errorf("machine: a snapshot cannot store %s, which is unexported: export it, "+
		"or tag it `msgpack:\"-\"` if it may be zero after a restart; if you cannot change %v, put it into "+
		"a field with the tag `msgpack:\",exported\"`: see \"Unexported fields\" in docs/machines.md",
		siteOf(owner, f).name, owner)}
}

// holdsState reports whether a type is more than locks, channels and functions.
func holdsState(t reflect.Type) bool {
	switch {
	case isLock(t), t.Kind() == reflect.Func, t.Kind() == reflect.Chan:
		return false
	case t.Kind() != reflect.Struct:
		return true
	}
	written, omitted := stateFields(t)
	return slices.ContainsFunc(append(written, omitted...), func(f reflect.StructField) bool {
		return holdsState(f.Type)
	})
}

// isMessage reports whether a type is a message of protobuf, which exports all fields of its schema.
// A struct that embeds a message is none.
func isMessage(t reflect.Type) bool {
	type message interface{ ProtoMessage() }
	for f := range t.Fields() {
		if f.Anonymous && has[message](f.Type) {
			return false
		}
	}
	return has[message](t)
}

// hasOwnEncoding reports whether methods, or functions registered with the library, decide what is stored.
func hasOwnEncoding(t reflect.Type) bool {
	return encodesItself(t) || decodesItself(t) || isRegistered(t)
}

// isRegistered reports whether the zero value of a struct is written in another form than its fields give.
// The library does not tell which functions are registered with it.
func isRegistered(t reflect.Type) bool {
	if t.Kind() != reflect.Struct || flattensForEver(t) || isOneWay(t) {
		return false
	}
	var zero bytes.Buffer
	encodes := func() bool { return newEncoder(&zero).EncodeValue(reflect.New(t).Elem()) == nil }
	if !succeeds(encodes) {
		return false
	}
	l := layoutOf(t)
	d := msgpack.NewDecoder(&zero)
	if l.isArray {
		n, err := d.DecodeArrayLen()
		return err != nil || n != len(l.written)
	}
	n, err := d.DecodeMapLen()
	if err != nil || n < 0 || n > len(l.written) {
		return true
	}
	if n == 0 {
		return false
	}
	first, err := d.DecodeString()
	_, known := l.read[first]
	return err != nil || !known
}

// HasSuspectMap reports whether a type is a map that MapImage would refuse, or has one in its fields.
func HasSuspectMap(t reflect.Type, depth int) bool {
	t = pointedTo(t)
	if t.Kind() == reflect.Map {
		return checkExported(t) != nil
	}
	if t.Kind() != reflect.Struct || depth == 0 {
		return false
	}
	for f := range t.Fields() {
		if HasSuspectMap(f.Type, depth-1) {
			return true
		}
	}
	return false
}
