package untyped

import (
	"bytes"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/vmihailenco/msgpack/v5"
)

// A stored value that no field takes would be lost: its field is renamed, or a later build has added it. So a
// restore refuses it, unless it is zero or its struct has given up the name on purpose. An image names no
// types, so this file judges the value by its bytes.

// storedField is a name that an image has in a struct.
type storedField struct {
	of   reflect.Type
	name string
}

// sample is what an image has under a name without a field.
type sample struct {
	first  []byte
	varies bool // A type has only one zero. So of two values, such as nil and 0, one is a real value.
	table  bool // The name has a table, which always has entries.
}

// fieldless reads a stored value that no field takes.
func (f *fit) fieldless(at storedField) error {
	s := f.samples[at]
	if s != nil && s.varies {
		return f.second.Skip()
	}
	raw, err := f.second.DecodeRaw()
	if s == nil {
		f.samples[at] = &sample{first: raw}
	} else if !bytes.Equal(raw, s.first) {
		first, _ := decoded(s.first)
		value, decodes := decoded(raw)
		s.varies = !decodes || !reflect.DeepEqual(withoutEmpties(first), withoutEmpties(value))
	}
	return err
}

// decoded reads a value without its type. That fails for a map whose keys are bytes, lists or structs.
func decoded(raw []byte) (value any, decodes bool) {
	d := msgpack.NewDecoder(bytes.NewReader(raw))
	d.SetMapDecoder(func(d *msgpack.Decoder) (any, error) { return d.DecodeUntypedMap() })
	decodes = succeeds(func() bool { return d.Decode(&value) == nil })
	return value, decodes
}

// withoutEmpties puts nil in place of each empty map or list within a decoded value.
func withoutEmpties(value any) any {
	switch v := value.(type) {
	case map[any]any:
		for name, field := range v {
			v[name] = withoutEmpties(field)
		}
	case []any:
		for i, element := range v {
			v[i] = withoutEmpties(element)
		}
	}
	if isEmptyCollection(reflect.ValueOf(value)) {
		return nil
	}
	return value
}

// guess is what a restore knows when it judges a value.
type guess struct {
	unused  []string // The writer's list.
	inPlace bool     // The value lies in the state's struct, where an added map is empty instead of nil.
}

// isZero reports whether the value under a name can be the zero of its type. Bytes and lists may be arrays,
// a map may be a struct, and a number may write itself as text.
func (g guess) isZero(name string, value any) bool {
	if value == nil || name != "" && slices.Contains(g.unused, name+encodingOf(reflect.ValueOf(value))) {
		return true
	}
	switch v := value.(type) {
	case time.Time:
		return v.IsZero()
	case []byte:
		return len(bytes.Trim(v, "\x00")) == 0 || len(bytes.Trim(v, "0-")) == 0
	case []any:
		return len(v) != 1 && !slices.ContainsFunc(v, func(e any) bool { return !g.isZero("", e) })
	case map[any]any:
		return g.isZeroStruct(v)
	default:
		return reflect.ValueOf(v).IsZero()
	}
}

// isZeroStruct reports whether a map can be the zero of a struct. One that has only empty maps is taken for a
// set. In the state's struct, it may also be a struct of maps, whose names then have capitals.
func (g guess) isZeroStruct(m map[any]any) bool {
	mayBeSet, hasOthers := false, false
	for key, value := range m {
		name, isName := key.(string)
		if !isName || !g.isZero(name, value) {
			return false
		}
		inner, isMap := value.(map[any]any)
		hasOthers = hasOthers || !isMap || len(inner) > 0
		mayBeSet = mayBeSet || !g.inPlace || name == strings.ToLower(name)
	}
	return hasOthers || !mayBeSet
}

// holds reports whether the only value under a name in a state counts as lost. A list or a map of zeros does
// if its struct has a new field, which may be its new name.
func (f *fit) holds(state reflect.Type, at storedField, raw []byte) bool {
	nested := func(t reflect.Type) []reflect.StructField {
		return slices.DeleteFunc(writtenFields(t), func(f reflect.StructField) bool { return !hasFields(f) })
	}
	inPlace := !isMap(state) && search(state, nested, func(t reflect.Type) bool { return t == at.of })
	value, decodes := decoded(raw)
	if !decodes || !(guess{f.unused, inPlace}).isZero(at.name, value) {
		return true
	}
	switch withoutEmpties(value).(type) {
	case []any, map[any]any:
		isNew := func(field slot) bool { return f.lacks(f.typeOf(at.of), field) }
		return slices.ContainsFunc(layoutOf(at.of).stored, isNew)
	default:
		return false
	}
}

// checkNames refuses an image with lost values. Any struct may give up the field of another by its full name,
// because a program cannot change the structs of other modules.
func (f *fit) checkNames(of reflect.Type) error {
	var lost, names []string
	for at, s := range f.samples {
		holds := s.table || !f.unknown && (s.varies || f.holds(of, at, s.first))
		full := at.of.String() + "." + at.name
		declares := func(t reflect.Type) bool {
			givenUp := layoutOf(t).givenUp
			return slices.Contains(givenUp, full) || t == at.of && slices.Contains(givenUp, at.name)
		}
		// The encoder of a struct may write more than its fields.
		if holds && !reaches(of, declares) && !encodesItself(at.of) {
			lost, names = append(lost, full), append(names, at.name)
		}
	}
	if lost == nil {
		return nil
	}
	slices.Sort(lost)
	return fmt.Errorf("machine: the snapshot of a %v has values of %s, which this build lacks: if a later "+
		"build has written it, start that build; give a renamed field its stored name by a tag such as "+
		"`msgpack:%[3]q`; to drop stored values, give their struct a field such as _ struct{} "+
		"`msgpack:%[3]q`: see \"Change the type of a value\" in docs/machines.md",
		of, strings.Join(slices.Compact(lost), ", "), slices.Min(names))
}
