package untyped

import (
	"cmp"
	"reflect"
	"slices"
	"strconv"

	"github.com/vmihailenco/tagparser/v2"
)

// The library chooses the fields of a struct, and their names, by rules that differ from those of Go. It does
// not export its choice. This file repeats those rules.

func tagOf(f reflect.StructField) *tagparser.Tag { return tagparser.Parse(f.Tag.Get("msgpack")) }

// pointedTo returns the type behind a pointer, or the type itself.
func pointedTo(t reflect.Type) reflect.Type {
	if t.Kind() == reflect.Pointer {
		return t.Elem()
	}
	return t
}

// isLock reports whether a type is one of package sync that holds no state, or a pointer to such.
func isLock(t reflect.Type) bool {
	return pointedTo(t).PkgPath() == "sync" && pointedTo(t).Name() != "Map"
}

// stateFields returns those fields of a struct that the library writes, and those that it omits unasked.
func stateFields(t reflect.Type) (written, omitted []reflect.StructField) {
	for _, f := range allFields(t) {
		base := pointedTo(f.Type)
		switch {
		case tagOf(f).Name == "-" || f.Name == "_" || f.Type.Size() == 0:
		case isLock(f.Type),
			!f.IsExported() && (!f.Anonymous || base.Kind() == reflect.Struct && !exportsAField(base)):
			omitted = append(omitted, f)
		default:
			written = append(written, f)
		}
	}
	return written, omitted
}

// exportsAField reports whether a struct, or one that it embeds, has an exported field. The field need not
// be visible in Go. The structs that embed this one are in path.
func exportsAField(t reflect.Type, path ...reflect.Type) bool {
	return !slices.Contains(path, t) && hasField(t, func(f reflect.StructField) bool {
		return f.IsExported() || f.Anonymous && exportsAField(pointedTo(f.Type), append(path, t)...)
	})
}

// isOpaque reports whether a type is a struct with state, of which the library sees nothing.
func isOpaque(t reflect.Type) bool {
	written, omitted := stateFields(t)
	return len(written) == 0 && len(omitted) > 0
}

// isSettable reports whether a restore can set a written field, or the fields within it.
func isSettable(f reflect.StructField) bool {
	return f.IsExported() || f.Type.Kind() == reflect.Struct && !isCoded(f.Type)
}

// mayFlatten reports whether the library tries to write the fields of an embedded struct as the outer one's.
func mayFlatten(f reflect.StructField) bool {
	tag, base := tagOf(f), pointedTo(f.Type)
	if !f.Anonymous || base.Kind() != reflect.Struct || tag.Name == "-" || tag.HasOption("noinline") {
		return false
	}
	return tag.HasOption("inline") || !hasEncoder(base) && !decodesItself(base)
}

// flattensForEver reports whether a struct embeds a cycle of structs. The library would overflow the stack.
func flattensForEver(t reflect.Type, path ...reflect.Type) bool {
	return slices.Contains(path, t) || hasField(t, func(f reflect.StructField) bool {
		return mayFlatten(f) && flattensForEver(pointedTo(f.Type), append(path, t)...)
	})
}

// slot is a field of a struct, or of a struct that is flattened into it.
type slot struct {
	field     reflect.StructField // Its Index begins at the outer struct.
	owner     reflect.Type        // The struct that declares the field.
	at        site
	name      string // In an image.
	optional  bool   // It has the option omitempty.
	indirect  bool   // It lies behind an embedded pointer.
	immutable bool   // Its tag allows sharing, or that of an embedded struct around it.
}

// in returns the field of a value of the outer struct. That is invalid behind a nil pointer.
func (s *slot) in(outer reflect.Value) (field reflect.Value) {
	if outer.IsValid() {
		field, _ = outer.FieldByIndexErr(s.field.Index)
	}
	return field
}

func (s *slot) is(other slot) bool { return slices.Equal(s.field.Index, other.field.Index) }

// layout is the form of a struct in an image.
type layout struct {
	written     []slot           // In their order. A name may occur twice.
	stored      []slot           // The field that gets the value of each name, or of each index.
	dropped     []slot           // The option inline leaves out a field whose name is taken.
	nested      []slot           // Embedded structs that are not flattened, because a name is taken.
	read        map[string]slot  // Where the value with a name goes.
	visible     map[string][]int // The index of the first field with a name that Go shows.
	givenUp     []string         // The names whose values the struct drops on purpose.
	hasOptional bool             // Some written field has the option omitempty.
	isArray     bool             // The image has no names.
}

// layoutOf returns an empty layout for a struct that flattens for ever, and for any other kind of type.
func layoutOf(t reflect.Type) *layout { return remembered(&allLayouts, t, newLayout) }

func newLayout(t reflect.Type) *layout {
	l := &layout{read: map[string]slot{}, visible: map[string][]int{}}
	if t.Kind() != reflect.Struct || flattensForEver(t) {
		return l
	}
	for _, f := range slices.Backward(reflect.VisibleFields(t)) {
		if f.IsExported() || f.Anonymous {
			l.visible[cmp.Or(tagOf(f).Name, f.Name)] = f.Index
		}
	}
	omitsAll := false
	for _, f := range allFields(t) {
		tag := tagOf(f)
		switch {
		case f.Name == "_msgpack":
			omitsAll = tag.HasOption("omitempty")
			l.isArray = tag.HasOption("as_array") || tag.HasOption("asArray")
		case tag.Name == "-":
			l.givenUp = append(l.givenUp, f.Name)
		case f.Name == "_":
			l.givenUp = append(l.givenUp, tag.Name)
		case f.IsExported(), f.Anonymous:
			l.place(slot{
				field: f, owner: t, at: siteOf(t, f), name: cmp.Or(tag.Name, f.Name),
				optional: omitsAll || tag.HasOption("omitempty"), immutable: isImmutable(f),
			})
		}
	}
	for i, s := range l.written {
		name := s.name
		if l.isArray {
			name = strconv.Itoa(i)
			l.read[name] = s
		}
		target := l.read[name]
		target.name = name
		if !slices.ContainsFunc(l.stored, func(earlier slot) bool { return earlier.name == name }) {
			l.stored = append(l.stored, target)
		}
	}
	return l
}

// place adds one of the struct's own fields.
func (l *layout) place(own slot) {
	if mayFlatten(own.field) {
		if l.flatten(own) {
			l.read[own.name] = own // An image may also have the embedded struct as one value.
			return
		}
		l.nested = append(l.nested, own)
	}
	l.add(own)
	if alias, has := tagOf(own.field).Options["alias"]; has {
		l.read[alias] = own
	}
}

func (l *layout) add(s slot) {
	l.written = append(l.written, s)
	l.read[s.name] = s
	l.hasOptional = l.hasOptional || s.optional
}

func (l *layout) isTaken(s slot) bool { return l.read[s.name].owner != nil }

// flatten adds the fields of an embedded struct. It declines if one of their names is taken, unless the
// option inline forces it.
func (l *layout) flatten(embedded slot) bool {
	inner, forced := layoutOf(pointedTo(embedded.at.Type)), tagOf(embedded.field).HasOption("inline")
	l.givenUp = append(l.givenUp, inner.givenUp...)
	if !forced && slices.ContainsFunc(inner.written, l.isTaken) {
		return false
	}
	l.nested = append(l.nested, inner.nested...)
	l.dropped = append(l.dropped, inner.dropped...)
	for _, s := range inner.written {
		s.field.Index = slices.Concat(embedded.field.Index, s.field.Index)
		s.indirect = s.indirect || embedded.at.Type.Kind() == reflect.Pointer
		s.immutable = s.immutable || embedded.immutable
		if forced && l.isTaken(s) {
			l.dropped = append(l.dropped, s)
		} else {
			l.add(s)
		}
	}
	return true
}

// sourceOf returns the field whose value goes into an image under a name. Again says that the name occurs
// once more in that struct. The zero slot leaves the value to the library.
//
// A field stands in for all others of its name if both Go and the library mean it by that name. So an
// embedded struct comes back even if it has a field of its own name.
func (l *layout) sourceOf(name string, again bool) slot {
	if target := l.read[name]; slices.Equal(target.field.Index, l.visible[name]) {
		return target
	}
	for _, s := range slices.Backward(l.written) {
		if s.name == name && !again {
			return s
		}
	}
	return slot{}
}

// shadowed returns the fields that RestoreMap never sets, because another field has their name.
func (l *layout) shadowed() []slot {
	all := slices.Clone(l.dropped)
	for _, s := range l.written {
		if !l.isArray && !s.is(l.read[s.name]) {
			all = append(all, s)
		}
	}
	return all
}

// countFields returns how many fields of a struct are written.
func (l *layout) countFields(s reflect.Value) int {
	n := len(l.written)
	for i := 0; i < len(l.written) && l.hasOptional; i++ {
		if at := &l.written[i]; l.omits(at, at.in(s)) {
			n--
		}
	}
	return n
}

func (l *layout) omits(at *slot, field reflect.Value) bool {
	return l.hasOptional && (!field.IsValid() || at.optional && isEmpty(field))
}

// isEmpty is the test of the option omitempty.
func isEmpty(v reflect.Value) bool {
	kind := v.Kind()
	if kind == reflect.Interface {
		return v.IsNil() || isEmpty(v.Elem())
	}
	if v.CanInterface() && v.Type().NumMethod() > 0 {
		if z, is := reflect.TypeAssert[interface{ IsZero() bool }](v); is {
			return isNilable(v.Type()) && v.IsNil() || z.IsZero()
		}
	}
	switch {
	case kind == reflect.Struct:
		return layoutOf(v.Type()).countFields(v) == 0
	case kind == reflect.Array, kind == reflect.Slice, kind == reflect.Map, kind == reflect.String:
		return v.Len() == 0
	case v.CanFloat():
		return v.Float() == 0
	default:
		return (kind <= reflect.Uintptr || kind == reflect.Pointer) && v.IsZero()
	}
}
