package imaging

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/vmihailenco/msgpack/v5"
)

// A renamed field leaves two signs: a stored value has no field, and some field is absent from the whole
// image. One sign alone is a field that a build has removed or added, and such an image must open.

// storedType is a type, with what an image has shown of it.
type storedType struct {
	t         reflect.Type
	coded     bool        // It has its own encoding.
	several   bool        // That encoding may have several values.
	key, elem *storedType // Those of its Key and Elem, if it has such.
	// The rest is only for a struct.
	read    map[string]*member
	written []*member
	dropped []string // The names that the struct has given up on purpose.
	// lost has a stored value that is not zero, for each name without a field. It is nil unless the image
	// has the struct with names.
	lost map[string][]byte
}

// member is a field of a struct.
type member struct {
	at       site
	stored   *storedType // That of its type, once the image has had the field.
	optional bool        // The option omitempty may keep it out of an image.
	found    bool        // The image has it at least once.
}

func newStoredType(t reflect.Type) *storedType {
	s := &storedType{t: t}
	s.several = has[msgpack.CustomDecoder](t) || !decodesItself(t) && !encodesItself(t) && isRegistered(t)
	s.coded = s.several || decodesItself(t)
	if s.coded || t.Kind() != reflect.Struct || flattensForEver(t) {
		return s
	}
	l := layoutOf(t)
	byIndex := map[string]*member{} // A field with an alias has two names.
	memberOf := func(at slot) *member {
		index := fmt.Sprint(at.field.Index)
		if byIndex[index] == nil {
			byIndex[index] = &member{at: siteOf(at.owner, at.field), optional: mayOmit(at.owner, at.field)}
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

// mayOmit reports whether a field, or its whole struct, has the option omitempty.
func mayOmit(owner reflect.Type, f reflect.StructField) bool {
	options, _ := owner.FieldByName("_msgpack")
	return tagOf(f).HasOption("omitempty") || tagOf(options).HasOption("omitempty")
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

// lose notes a stored value that no field takes.
func (s *storedType) lose(name string, raw []byte) {
	if s.lost != nil && !slices.Contains(s.dropped, name) {
		s.lost[name] = raw
	}
}

// absent returns the fields that the image lacks, although it has their struct. A field with omitempty may
// just be empty everywhere. So it counts only if the image does not list it as unused, and if its struct has
// lost a field that looks like it.
func (s *storedType) absent(unused []string) (names []string) {
	if s.lost == nil {
		return nil
	}
	for _, name := range unused {
		if m := s.read[name]; m != nil && m.optional {
			m.found = true
		}
	}
	for _, m := range s.written {
		if !m.found && (!m.optional || s.hasLostA(m.at.Type)) {
			names = append(names, m.at.name)
		}
	}
	if isOpaque(s.t) && len(s.lost) > 0 {
		names = append(names, "the unexported fields of "+s.t.String())
	}
	return names
}

// hasLostA reports whether a lost field fits a type.
func (s *storedType) hasLostA(t reflect.Type) bool {
	for _, raw := range s.lost {
		decodes := func() bool { return msgpack.Unmarshal(raw, reflect.New(t).Interface()) == nil }
		if succeeds(decodes) {
			return true
		}
	}
	return false
}

// checkRenamed refuses an image with both signs. They may be in two structs, as when a field has moved.
func checkRenamed(types map[reflect.Type]*storedType, unused []string) error {
	var lost, absent, names []string
	for _, s := range types {
		for name := range maps.Keys(s.lost) {
			lost = append(lost, s.t.String()+"."+name)
			names = append(names, name)
		}
		absent = append(absent, s.absent(unused)...)
	}
	if lost == nil || absent == nil {
		return nil
	}
	slices.Sort(lost)
	slices.Sort(absent)
	return fmt.Errorf("it has values of %s, which this build lacks, and none of %s: give a renamed field "+
		"its stored name by a tag such as `msgpack:%[3]q`; to drop stored values, give their struct a field "+
		"such as _ struct{} `msgpack:%[3]q`: see \"Change the type of a value\" in docs/machines.md",
		strings.Join(lost, ", "), strings.Join(slices.Compact(absent), ", "), slices.Min(names))
}
