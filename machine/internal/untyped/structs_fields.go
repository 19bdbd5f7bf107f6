package untyped

import (
	"fmt"
	"io"
	"reflect"
	"slices"
)

// The struct of a state is often the machine itself, which also has locks, channels and exempt fields. Others
// may use these at any time, so this file neither reads nor sets them.

// CheckStruct refuses a state that a restore could not set.
func CheckStruct(state any, writes bool) error {
	t := reflect.TypeOf(state).Elem()
	switch {
	case reflect.ValueOf(state).IsNil() || t.Kind() != reflect.Struct:
		return fmt.Errorf("machine: the state is a %T: expected a pointer to a struct that is not nil", state)
	case t.Implements(reflect.TypeFor[interface{ Restore(io.Reader) error }]()):
		return fmt.Errorf("machine: the method Restore of %v has a value receiver, so it would only set a "+
			"copy: give it a pointer receiver", t)
	case hasOwnEncoding(t) || flattensForEver(t):
		return fmt.Errorf("machine: %v has its own encoding, or embeds a type with one: expected a struct "+
			"that is stored by its fields: put that type into a field with a name", t)
	}
	return audit{map[reflect.Type]error{}, writes}.fields(t, true)
}

// hasFields reports whether a field is a struct that is stored by all its fields with state.
func hasFields(f reflect.StructField) bool {
	t := f.Type
	return t.Kind() == reflect.Struct && !isOpaque(t) && !hasOwnEncoding(t) && !flattensForEver(t) &&
		!isMessage(t) && !tagOf(f).HasOption("exported")
}

// assign sets the stored fields of a struct.
func assign(to, from reflect.Value) {
	for _, f := range writtenFields(to.Type()) {
		if i := f.Index[0]; hasFields(f) {
			assign(to.Field(i), from.Field(i))
		} else {
			to.Field(i).Set(from.Field(i))
		}
	}
}

// ownMap is a map in a field of the state, or of a struct within it. No pointer lies on the way.
type ownMap struct {
	path      []string // The names in an image.
	index     []int
	name      string // For errors.
	immutable bool
}

func mapsOf(t reflect.Type) (all []ownMap) {
	l := layoutOf(t)
	for _, at := range l.written {
		if at.indirect || l.isArray || !at.is(l.read[at.name]) {
			continue
		}
		var within []ownMap
		if of := at.field.Type; isMap(of) && !hasOwnEncoding(of) {
			within = []ownMap{{name: at.at.name}}
		} else if hasFields(at.field) {
			within = mapsOf(of)
		}
		for _, m := range within {
			m.path, m.index = slices.Concat([]string{at.name}, m.path), slices.Concat(at.field.Index, m.index)
			m.immutable = m.immutable || at.immutable
			all = append(all, m)
		}
	}
	return all
}

// takeFrom copies the map of a struct into a table, and gives the struct an empty one. It returns nil for a
// map that stays in the frame.
func (own ownMap) takeFrom(s reflect.Value, shared *sharing) *table {
	m := s.FieldByIndex(own.index)
	if m.Len() == 0 || !hasOrder(m.Type().Key()) {
		return nil
	}
	if own.immutable {
		shared = nil
	} else {
		shared.note(m, own.name)
	}
	t := newTable(m.Type(), "a value of "+own.name, shared)
	t.capture(m)
	m.Set(reflect.MakeMap(m.Type()))
	return t
}

// makeMaps gives a struct an empty map in place of each own one that is nil.
func makeMaps(s reflect.Value) {
	for _, own := range mapsOf(s.Type()) {
		if m := s.FieldByIndex(own.index); m.IsNil() {
			m.Set(reflect.MakeMap(m.Type()))
		}
	}
}
