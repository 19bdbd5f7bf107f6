package imaging

import (
	"bytes"
	"encoding"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/vmihailenco/msgpack/v5"
)

// A stored value that no field takes would be lost: its field is renamed, or a later build has added it. So a
// restore refuses that value, unless it is zero or its struct has given up the name on purpose.

// storedType is a type, with what an image has shown of it.
type storedType struct {
	t         reflect.Type
	coded     bool        // It has its own encoding.
	several   bool        // That encoding may have several values.
	parses    bool        // The library reads it by UnmarshalBinary, although it has UnmarshalText.
	key, elem *storedType // Those of its Key and Elem, if it has such.
	// The rest is only for a struct.
	read    map[string]*member
	written []*member
	dropped []string       // The names that the struct has given up on purpose.
	lost    []string       // The other names that have a value, but no field.
	zeros   map[string]any // The last value of each name without a field.
	named   bool           // The image has the struct, with the names of its fields.
}

// member is a field of a struct.
type member struct {
	slot
	at     site
	stored *storedType // That of its type, once the image has had the field.
	found  bool        // The image has it at least once.
}

func newStoredType(t reflect.Type) *storedType {
	s := &storedType{t: t, zeros: map[string]any{}}
	s.several = has[msgpack.CustomDecoder](t) || !decodesItself(t) && !encodesItself(t) && isRegistered(t)
	s.coded = s.several || decodesItself(t)
	s.parses = has[encoding.BinaryUnmarshaler](t) && has[encoding.TextUnmarshaler](t) &&
		!has[msgpack.Unmarshaler](t)
	if s.coded || t.Kind() != reflect.Struct || flattensForEver(t) {
		return s
	}
	l := layoutOf(t)
	byIndex := map[string]*member{} // A field with an alias has two names.
	memberOf := func(at slot) *member {
		index := fmt.Sprint(at.field.Index)
		if byIndex[index] == nil {
			byIndex[index] = &member{slot: at, at: siteOf(at.owner, at.field)}
		}
		return byIndex[index]
	}
	s.read = map[string]*member{}
	for name, at := range l.read {
		s.read[name] = memberOf(at)
	}
	for _, at := range l.written {
		s.written = append(s.written, memberOf(at))
	}
	for _, at := range l.shadowed() {
		memberOf(at).found = true // It has no name of its own.
	}
	s.dropped = droppedIn(t)
	return s
}

// droppedIn returns the names that a struct has given up on purpose.
func droppedIn(t reflect.Type) (names []string) {
	for f := range t.Fields() {
		switch tag := tagOf(f).Name; {
		case tag == "-":
			names = append(names, f.Name)
		case f.Name == "_":
			names = append(names, tag)
		case mayFlatten(f):
			names = append(names, droppedIn(pointedTo(f.Type))...)
		}
	}
	return names
}

// lose notes a stored value that no field takes. The encoder of a struct may write more than its fields.
func (s *storedType) lose(name string) {
	if !slices.Contains(s.dropped, name) && !encodesItself(s.t) {
		s.lost = append(s.lost, name)
	}
}

// fieldless reads a stored value that no field takes. A type has only one zero. So if a name has two values
// that look like one, such as nil and 0, one of them is a real value, such as a pointer to 0.
func (f *fit) fieldless(s *storedType, name string) error {
	if slices.Contains(s.dropped, name) || slices.Contains(s.lost, name) {
		return f.second.Skip()
	}
	raw, err := f.second.DecodeRaw()
	var value any
	looksZero := err == nil && msgpack.Unmarshal(raw, &value) == nil && f.isZero(value)
	value = withoutEmpties(value)
	if last, met := s.zeros[name]; !looksZero || met && !reflect.DeepEqual(last, value) {
		s.lose(name)
	}
	s.zeros[name] = value
	return err
}

// withoutEmpties puts nil in place of each empty map or list within a decoded value.
func withoutEmpties(value any) any {
	switch v := value.(type) {
	case map[string]any:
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

// isZero reports whether a stored value can be the zero of its type, which the image does not tell. Bytes and
// lists may be arrays, a map may be a struct, and a number may write itself as text.
func (f *fit) isZero(value any) bool {
	switch v := value.(type) {
	case time.Time:
		return v.IsZero()
	case []byte:
		return len(bytes.Trim(v, "\x00")) == 0 || len(bytes.Trim(v, "0-")) == 0
	case []any:
		return len(v) != 1 && !slices.ContainsFunc(v, func(element any) bool { return !f.isZero(element) })
	case map[string]any:
		for name, field := range v {
			// An empty map is a member of a set, unless it can be one of the state's own maps.
			inner, isMap := field.(map[string]any)
			if !f.isZero(field) || isMap && len(inner) == 0 && (!f.inPlace || name == strings.ToLower(name)) {
				return false
			}
		}
		return true
	default:
		return v == nil || reflect.ValueOf(v).IsZero()
	}
}

// lacks reports whether the writer of the image did not have a field.
func (f *fit) lacks(m *member) bool { return !m.found && !slices.Contains(f.unused, m.name) }

// checkNames refuses an image with lost values, once all its entries are decoded. A list or a map of zeros
// counts as lost too if its struct has a new field, which may be its new name. Any struct may give up the
// field of another by its full name, because a program cannot change the structs of other modules.
func (f *fit) checkNames(of reflect.Type) error {
	var declared, lost, names []string
	for _, s := range f.types {
		declared = append(declared, s.dropped...)
		for name, zero := range s.zeros {
			filled := reflect.ValueOf(zero).Kind() == reflect.Map || hasElements(reflect.ValueOf(zero))
			if filled && slices.ContainsFunc(s.written, f.lacks) {
				s.lose(name)
			}
		}
	}
	for _, s := range f.types {
		for _, name := range s.lost {
			if full := s.t.String() + "." + name; !slices.Contains(declared, full) {
				lost, names = append(lost, full), append(names, name)
			}
		}
	}
	if lost == nil || f.unknown {
		return nil
	}
	slices.Sort(lost)
	return fmt.Errorf("machine: the snapshot of a %v has values of %s, which this build lacks: if a later "+
		"build has written it, start that build; give a renamed field its stored name by a tag such as "+
		"`msgpack:%[3]q`; to drop stored values, give their struct a field such as _ struct{} "+
		"`msgpack:%[3]q`: see \"Change the type of a value\" in docs/machines.md",
		of, strings.Join(slices.Compact(lost), ", "), slices.Min(names))
}
