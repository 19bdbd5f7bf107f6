package imaging

import (
	"cmp"
	"reflect"
	"slices"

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
	for f := range t.Fields() {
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
	if t.Kind() != reflect.Struct || slices.Contains(path, t) {
		return false
	}
	return slices.ContainsFunc(allFields(t), func(f reflect.StructField) bool {
		return f.IsExported() || f.Anonymous && exportsAField(pointedTo(f.Type), append(path, t)...)
	})
}

// isOpaque reports whether a type is a struct with state, of which the library sees nothing.
func isOpaque(t reflect.Type) bool {
	if t.Kind() != reflect.Struct {
		return false
	}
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
	return slices.Contains(path, t) || slices.ContainsFunc(allFields(t), func(f reflect.StructField) bool {
		return mayFlatten(f) && flattensForEver(pointedTo(f.Type), append(path, t)...)
	})
}

// slot is a field of a struct, or of a struct that is flattened into it.
type slot struct {
	field    reflect.StructField // Its Index begins at the outer struct.
	owner    reflect.Type        // The struct that declares the field.
	name     string              // In an image.
	optional bool                // It has the option omitempty.
}

// in returns the field of a value of the outer struct. That is invalid behind a nil pointer.
func (s *slot) in(outer reflect.Value) reflect.Value {
	field, _ := outer.FieldByIndexErr(s.field.Index)
	return field
}

// layout is the form of a struct in an image.
type layout struct {
	written     []slot           // In their order. A name may occur twice.
	dropped     []slot           // The option inline leaves out a field whose name is taken.
	nested      []slot           // Embedded structs that are not flattened, because a name is taken.
	read        map[string]slot  // Where the value with a name goes.
	visible     map[string][]int // The index of the first field with a name that Go shows.
	hasOptional bool             // Some written field has the option omitempty.
	isArray     bool             // The image has no names.
}

// layoutOf returns the layout of a struct that does not flatten for ever.
func layoutOf(t reflect.Type) *layout {
	l := &layout{read: map[string]slot{}, visible: map[string][]int{}}
	for _, f := range slices.Backward(reflect.VisibleFields(t)) {
		if f.IsExported() || f.Anonymous {
			l.visible[cmp.Or(tagOf(f).Name, f.Name)] = f.Index
		}
	}
	omitsAll := false
	for f := range t.Fields() {
		tag := tagOf(f)
		if f.Name == "_msgpack" {
			omitsAll = tag.HasOption("omitempty")
			l.isArray = tag.HasOption("as_array") || tag.HasOption("asArray")
		}
		if tag.Name == "-" || !f.IsExported() && !f.Anonymous {
			continue
		}
		own := slot{field: f, owner: t, name: cmp.Or(tag.Name, f.Name)}
		own.optional = omitsAll || tag.HasOption("omitempty")
		if mayFlatten(f) && l.flatten(f) {
			l.read[own.name] = own // An image may also have the embedded struct as one value.
			continue
		}
		if mayFlatten(f) {
			l.nested = append(l.nested, own)
		}
		l.add(own)
		if alias, has := tag.Options["alias"]; has {
			l.read[alias] = own
		}
	}
	return l
}

func (l *layout) add(s slot) {
	l.written = append(l.written, s)
	l.read[s.name] = s
	l.hasOptional = l.hasOptional || s.optional
}

func (l *layout) isTaken(s slot) bool {
	_, taken := l.read[s.name]
	return taken
}

// flatten adds the fields of an embedded struct. It declines if one of their names is taken, unless the
// option inline forces it.
func (l *layout) flatten(embedded reflect.StructField) bool {
	inner, forced := layoutOf(pointedTo(embedded.Type)), tagOf(embedded).HasOption("inline")
	if !forced && slices.ContainsFunc(inner.written, l.isTaken) {
		return false
	}
	within := func(s slot) slot {
		s.field.Index = slices.Concat(embedded.Index, s.field.Index)
		return s
	}
	for _, s := range inner.nested {
		l.nested = append(l.nested, within(s))
	}
	for _, s := range inner.dropped {
		l.dropped = append(l.dropped, within(s))
	}
	for _, s := range inner.written {
		if forced && l.isTaken(s) {
			l.dropped = append(l.dropped, within(s))
		} else {
			l.add(within(s))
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
		if !l.isArray && !slices.Equal(l.read[s.name].field.Index, s.field.Index) {
			all = append(all, s)
		}
	}
	return all
}
