package untyped

import (
	"reflect"
	"slices"
)

// Two pointers to one value would come back as two values, and a change through one would then miss the
// other. That also holds for a map, and for a pointer to an element of a slice or to a field. So the pause
// notes where each reference leads, and the image fails if a pointer leads into the memory of another.

// sharing has the references of one state.
type sharing struct {
	sites   []*references
	ignored int // So many of the values that enclose the present one never change.
}

// references are those of one site. Heap objects never move, and none is freed in the pause.
type references struct {
	at    site
	spans [][2]uintptr // Each has the first address, and the one after the last.
}

// isImmutable reports whether a field has the tag that allows sharing.
func isImmutable(f reflect.StructField) bool { return tagOf(f).HasOption("immutable") }

// neverChanges reports whether a type is a struct with that tag on a blank field.
func neverChanges(t reflect.Type) bool {
	return hasField(t, func(f reflect.StructField) bool { return f.Name == "_" && isImmutable(f) })
}

// ignore returns a plan within which references may be shared.
func (s *sharing) ignore(d plan) plan {
	if s == nil || d == nil {
		return d
	}
	return func(v reflect.Value) {
		s.ignored++
		d(v)
		s.ignored--
	}
}

// watch adds to the plan of a pointer, a map or a slice that is not nil.
func (s *sharing) watch(at site, d plan) plan {
	if s == nil || d == nil {
		return d
	}
	kind, size := at.Type.Kind(), at.Type.Elem().Size()
	switch {
	case kind == reflect.Pointer && neverChanges(at.Type.Elem()):
		return s.ignore(d)
	case kind == reflect.Map:
		size = 1
	case size == 0:
		return d
	}
	r := &references{at: at}
	s.sites = append(s.sites, r)
	return func(v reflect.Value) {
		if s.ignored == 0 {
			start, n := v.Pointer(), 1
			if kind == reflect.Slice {
				n = v.Len()
			}
			r.spans = append(r.spans, [2]uintptr{start, start + uintptr(n)*size})
		}
		d(v)
	}
}

// note watches a reference that no plan copies.
func (s *sharing) note(v reflect.Value, name string) {
	s.watch(site{v.Type(), name}, func(reflect.Value) {})(v)
}

// points reports whether the references are pointers or maps. Two slices may share their elements, because
// programs often keep the earlier versions of a list that way.
func (r *references) points() bool { return r.at.Type.Kind() != reflect.Slice }

// shapeOf returns what all types have in common whose pointers can be converted to each other.
func shapeOf(t reflect.Type) [2]any { return [2]any{t.Kind(), t.Size()} }

// check runs once, after the pause.
func (s *sharing) check() error {
	defer func() {
		for _, r := range s.sites {
			r.spans = nil
		}
	}()
	var targets []uintptr
	pointees := map[[2]any]bool{}
	for _, r := range s.sites {
		if r.points() {
			targets = slices.Grow(targets, len(r.spans))
			for _, span := range r.spans {
				targets = append(targets, span[0])
			}
		}
		if t := r.at.Type; t.Kind() == reflect.Pointer && r.spans != nil {
			pointees[shapeOf(t.Elem())] = true
		}
	}
	slices.Sort(targets)
	distinct := len(slices.Compact(slices.Clone(targets))) == len(targets)
	for _, r := range s.sites {
		of := pointedTo(r.at.Type) // Two pointers may lead to one constant, unless it is a part of a value.
		mayBeTarget := func(part reflect.Type) bool {
			return (part != of || !r.points()) && pointees[shapeOf(part)]
		}
		if isConstant(of) || distinct && !search(of, allFields, mayBeTarget) {
			continue
		}
		for _, span := range r.spans {
			i, _ := slices.BinarySearch(targets, span[0])
			if r.points() {
				i++ // That is the span's own.
			}
			if i < len(targets) && targets[i] < span[1] {
				return s.refusal(r, targets[i])
			}
		}
	}
	return nil
}

// refusal blames a reference to a target that another one, of the site first, has too.
func (s *sharing) refusal(first *references, target uintptr) error {
	second := first
	for _, r := range s.sites {
		leads := func(span [2]uintptr) bool { return span[0] == target }
		if r != first && r.points() && slices.ContainsFunc(r.spans, leads) {
			second = r
		}
	}
	why := "it shares memory with " + first.at.name + ", and the two would come back as separate values"
	return second.at.refusal(why, "keep the value in one place and refer to it by its key, or copy it; "+
		"if it never changes, tag the field `msgpack:\",immutable\"`, or give its struct a field "+
		"_ struct{} with that tag")
}
