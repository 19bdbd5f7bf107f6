package typed

import "slices"

// A snapshot begins with the number of its shapes, and then has each one. Shapes refer to each other by their
// indexes, and the first is that of the pointer to the state. A shape is its kind, its name in Go, and then:
//
//	struct           the number of fields, and for each its name, the structs that embed it, and its shape
//	array            its length, and the shape of its elements
//	map              the shapes of its keys and values
//	slice, pointer   the shape of its elements
//	coded            its way, its layout, and the shape of the same type without methods

// types writes the shapes, and returns their indexes.
func (o *output) types(root *shape) map[*shape]int {
	all, indexes := root.reachable(always), map[*shape]int{}
	for i, s := range all {
		indexes[s] = i
	}
	o.count(len(all))
	for _, s := range all {
		o.uint(uint64(s.kind))
		o.text(s.name)
		switch s.kind {
		case kindStruct:
			o.count(len(s.fields))
		case kindArray:
			o.count(s.length)
		case kindMap:
			o.count(indexes[s.key])
		case kindCoded:
			o.uint(uint64(s.way))
			o.uint(s.layout)
		default:
		}
		for _, f := range s.fields {
			o.text(f.name)
			o.text(f.in)
			o.count(indexes[f.shape])
		}
		if s.elem != nil {
			o.count(indexes[s.elem])
		}
	}
	return indexes
}

func (in *input) types() []shape {
	const mostShapes = 1 << 18 // The largest programs have fewer types.
	all := make([]shape, in.expect(uint64(in.below(mostShapes))))
	part := func() *shape { return &all[in.below(len(all))] }
	for i := range all {
		s := &all[i]
		s.kind = kind(in.below(int(kindLock) + 1))
		s.name = in.text()
		switch s.kind {
		case kindStruct:
			for range in.count() {
				name := in.text()
				around := in.text()
				s.fields = append(s.fields, &field{name: name, in: around, shape: part()})
			}
		case kindArray:
			s.length = in.below(1<<31 - 1)
		case kindMap:
			s.key = part()
		case kindCoded:
			s.way = way(in.below(int(byGob)))
			s.layout = in.uint()
		default:
		}
		if slices.Contains([]kind{kindArray, kindSlice, kindMap, kindPointer, kindCoded}, s.kind) {
			s.elem = part()
		}
	}
	if len(all) == 0 || all[0].kind != kindPointer {
		check(damaged("no type for its state"))
	}
	return all
}

// match returns the present field that takes each field of a stored struct, or nil if there is none. A field
// may have moved into an embedded struct, or out of one.
func match(stored, present *shape) []*field {
	if present.positional && len(stored.fields) == len(present.fields) {
		return present.fields
	}
	takers, free := make([]*field, len(stored.fields)), slices.Clone(present.fields)
	for _, takes := range []func(p, s *field) bool{
		func(p, s *field) bool { return p.name == s.name && p.in == s.in },
		func(p, s *field) bool { return p.name == s.name },
		func(p, s *field) bool { return p.alias == s.name },
	} {
		for i, s := range stored.fields {
			at := slices.IndexFunc(free, func(p *field) bool { return takes(p, s) })
			if at >= 0 && takers[i] == nil {
				takers[i] = free[at]
				free = slices.Delete(free, at, at+1)
			}
		}
	}
	return takers
}

// pair is a stored shape, and a present one that takes its values.
type pair struct{ stored, present *shape }

// counterparts finds a present shape for each stored one that some field still takes.
func counterparts(root pair) map[*shape]*shape {
	found, met := map[*shape]*shape{}, map[pair]bool{}
	var visit func(s, p *shape)
	visit = func(s, p *shape) {
		if s == nil || p == nil || met[pair{s, p}] {
			return
		}
		met[pair{s, p}] = true
		switch {
		case s.kind == kindPointer && p.kind != kindPointer:
			visit(s.elem, p)
			return
		case s.kind != kindPointer && p.kind == kindPointer:
			visit(s, p.elem)
			return
		case found[s] == nil:
			found[s] = p
		}
		s, p = s.plain(), p.plain()
		visit(s.key, p.key)
		visit(s.elem, p.elem)
		for i, taker := range match(s, p) {
			if taker != nil {
				visit(s.fields[i].shape, taker.shape)
			}
		}
	}
	visit(root.stored, root.present)
	return found
}
