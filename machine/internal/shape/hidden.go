package shape

import "reflect"

// Intended is a field of a wrapper that hides a Durable machine on purpose, if it is true.
type Intended bool

// Hidden returns the type of a D that a machine holds without being a D itself, or else nil. M and D are the
// interfaces of a machine and of a Durable one. The result is also nil if some wrapper is Intended.
//
// It follows only machines and collections of them. So it never reads the state, which may be in use.
func Hidden[M, D any](m M) reflect.Type {
	s := search{machine: reflect.TypeFor[M](), durable: reflect.TypeFor[D](), seen: map[place]bool{}}
	v := reflect.ValueOf(m)
	if !v.IsValid() || v.Type().Implements(s.durable) {
		return nil
	}
	s.visit(v)
	if s.intended {
		return nil
	}
	return s.found
}

type search struct {
	machine, durable reflect.Type
	seen             map[place]bool // Machines may refer to each other.
	found            reflect.Type
	intended         bool
}

// place has a type, because a struct and its first field have one address. It has a length, because a
// slice and its prefix do too.
type place struct {
	of      reflect.Type
	address uintptr
	length  int
}

func (s *search) visit(v reflect.Value) {
	if !v.IsValid() || !s.isNew(v) {
		return
	}
	switch kind := v.Kind(); {
	case kind == reflect.Interface, kind == reflect.Pointer:
		s.visit(v.Elem())
	case has(v.Type(), s.durable):
		if v.Type().Size() == 0 || !v.IsZero() { // Otherwise it is a store that the program has not opened.
			s.found = v.Type()
		}
	case kind == reflect.Struct:
		for f, field := range v.Fields() {
			if f.Type == reflect.TypeFor[Intended]() && field.Bool() {
				s.intended = true
			}
			if s.holdsMachines(f.Type) {
				s.visit(field)
			}
		}
	case s.isCollection(v.Type()):
		for _, element := range v.Seq2() {
			s.visit(element)
		}
	}
}

// isNew reports whether the search has not followed that reference yet. A value that is none is always new.
func (s *search) isNew(v reflect.Value) bool {
	if kind := v.Kind(); kind != reflect.Pointer && kind != reflect.Map && kind != reflect.Slice {
		return true
	}
	at := place{of: v.Type(), address: v.Pointer()}
	if v.Kind() == reflect.Slice {
		at.length = v.Len()
	}
	known := s.seen[at]
	s.seen[at] = true
	return !known
}

func (s *search) holdsMachines(t reflect.Type) bool { return has(t, s.machine) || s.isCollection(t) }

func (s *search) isCollection(t reflect.Type) bool {
	kind := t.Kind()
	return (kind == reflect.Map || kind == reflect.Slice || kind == reflect.Array) && has(t.Elem(), s.machine)
}

// has reports whether a type or its pointer has some methods.
func has(t, methods reflect.Type) bool {
	return t.Implements(methods) || reflect.PointerTo(t).Implements(methods)
}
