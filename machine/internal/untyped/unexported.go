package untyped

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
)

// The library leaves out each unexported field. The type alone shows that, so the refusal needs no value: it
// comes from the first Open of an empty machine, and from each image and restore.

// UnexportedError refuses a type with state in an unexported field.
type UnexportedError struct{ error }

// audit searches types for such fields.
type audit struct {
	seen map[reflect.Type]error
	// writes is false for a restore. That accepts what would come back as nil, because earlier releases have
	// stored such types, and the program's Restore may set these fields.
	writes bool
}

// CheckMap refuses the values of a map type if an image would lack a part of them.
func CheckMap(m reflect.Type, writes bool) error {
	value := pointedTo(m.Elem())
	missed := isOpaque(value) && isMissed(reflect.StructField{Type: value}, writes)
	if missed && !hasOwnEncoding(value) && !isMessage(value) {
		at := site{value, fmt.Sprintf("a value of %v", m)}
		return UnexportedError{at.refusal(comesBackEmpty, exportOrEncode)}
	}
	return audit{map[reflect.Type]error{}, writes}.within(value)
}

// within refuses an unexported field beside exported ones. A struct that exports nothing may be unset for
// ever, as a *time.Location often is. So restorerOf judges that by its values.
func (a audit) within(t reflect.Type) error {
	if err, known := a.seen[t]; known {
		return err
	}
	a.seen[t] = nil // For a type that contains itself.
	var err error
	switch {
	case isMap(t):
		err = cmp.Or(a.within(t.Key()), a.within(t.Elem()))
	case hasElem(t):
		err = a.within(t.Elem())
	case t.Kind() == reflect.Struct:
		err = a.fields(t, false)
	}
	if err != nil && !isOpaque(t) && !hasOwnEncoding(t) {
		a.seen[t] = err
	}
	return a.seen[t]
}

// fields checks a struct. InPlace says that a restore only assigns its stored fields, and leaves the others.
func (a audit) fields(t reflect.Type, inPlace bool) (err error) {
	written, omitted := stateFields(t)
	for _, f := range omitted {
		if isMissed(f, a.writes && !inPlace) && !isMessage(t) {
			return refuseUnexported(t, f)
		}
	}
	for _, f := range written {
		switch {
		case inPlace && hasFields(f):
			err = cmp.Or(err, a.fields(f.Type, true))
		case inPlace && !f.IsExported():
			err = cmp.Or(err, refuseUnexported(t, f))
		case !tagOf(f).HasOption("exported"):
			err = cmp.Or(err, a.within(f.Type))
		}
	}
	return err
}

func refuseUnexported(owner reflect.Type, f reflect.StructField) error {
	why := "which is unexported: export it; or tag it `msgpack:\"-,reset\"` if it is a cache, which each " +
		"restore must empty; or tag it `msgpack:\"-\"` if it is local to the process, and a restore " +
		"must keep it"
	if !isMissed(f, false) {
		why = "which would come back as nil: tag it `msgpack:\"-\"`, and " + seeRecipe
	}
	return UnexportedError{fmt.Errorf("machine: a snapshot cannot store %s, %s; if you cannot change %v, "+
		"store its data in a type of your own, or put it into a field with the tag `msgpack:\",exported\"`: "+
		"see \"Unexported fields\" in docs/machines.md", siteOf(owner, f).name, why, owner)}
}

// isMissed reports whether a program would miss a field that the library omits. A lock works when it is zero.
// Functions, channels and pointers to locks count only if a restore makes their struct anew.
func isMissed(f reflect.StructField, anew bool) bool {
	switch kind := f.Type.Kind(); {
	case isLock(f.Type):
		return anew && kind == reflect.Pointer && (f.Anonymous || !f.IsExported())
	case kind == reflect.Func, kind == reflect.Chan:
		return anew
	case kind != reflect.Struct:
		return true
	}
	written, omitted := stateFields(f.Type)
	return slices.ContainsFunc(append(written, omitted...), func(part reflect.StructField) bool {
		return isMissed(part, anew)
	})
}

// isMessage reports whether a type is a message of protobuf, which exports all fields of its schema.
// A struct that embeds a message is none.
func isMessage(t reflect.Type) bool {
	type message interface{ ProtoMessage() }
	embeds := func(f reflect.StructField) bool { return f.Anonymous && has[message](f.Type) }
	return has[message](t) && !hasField(t, embeds)
}

// HasSuspectMap reports whether a type is a map that MapImage would refuse, or has one in its fields.
func HasSuspectMap(t reflect.Type, depth int) bool {
	t = pointedTo(t)
	if t.Kind() == reflect.Map {
		return CheckMap(t, true) != nil
	}
	within := func(f reflect.StructField) bool { return HasSuspectMap(f.Type, depth-1) }
	return depth > 0 && hasField(t, within)
}
