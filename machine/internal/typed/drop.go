package typed

import (
	"fmt"
	"reflect"
	"slices"
)

// drop reads a stored field that no field of a struct takes. That loses a value, unless the value is zero or
// empty, or the program has given the name up.
func (d *decoder) drop(stored *field, p *shape) {
	if !d.skip(stored.shape) || slices.Contains(p.givenUp, stored.name) {
		return
	}
	// A program cannot change the structs of other modules, so any struct may declare the field.
	if d.givenUp == nil {
		d.givenUp = map[string]bool{}
		for _, s := range d.root.present.reachable(always) {
			for _, name := range s.givenUp {
				d.givenUp[name] = true
			}
		}
	}
	if full := p.name + "." + stored.name; !d.givenUp[full] {
		check(fmt.Errorf("machine: the snapshot has values of %s, which this build lacks (its type was "+
			"%v): if a later build has written it, start that build; give a renamed field its stored name "+
			"by a tag such as `msgpack:%[3]q`; to drop stored values, give their struct a field such as "+
			"_ struct{} `msgpack:%[3]q`: see \"Change the type of a value\" in docs/machines.md",
			full, stored.shape, stored.name))
	}
}

// skip reads a value, and reports whether it holds anything.
func (d *decoder) skip(s *shape) (holds bool) {
	d.enter(s)
	switch s.kind {
	case kindByte:
		holds = d.piece(1)[0] != 0
	case kindString:
		holds = d.text() != ""
	case kindTime:
		holds = !d.time(true).IsZero()
	case kindLock:
		d.uint()
	case kindError:
		holds = d.uint() > 0
		if holds {
			d.text()
		}
	case kindStruct, kindArray:
		holds = d.skipParts(s, max(s.length, min(len(s.fields), 1)))
		if s.length == 0 && len(s.fields) == 0 {
			d.uint()
		}
	case kindPointer, kindSlice, kindMap:
		holds = d.skipReference(s)
	case kindInterface:
		held, library := d.heldShape()
		holds = held != nil || library != nil
		if held != nil {
			d.skip(held)
		}
	case kindCoded:
		holds = d.skipCoded(s)
	default:
		holds = d.uint() != 0
	}
	d.levels--
	return holds
}

// skipParts reads all parts of a shape n times.
func (d *decoder) skipParts(s *shape, n int) (holds bool) {
	parts := s.parts()
	for range n {
		for _, part := range parts {
			holds = d.skip(part) || holds
		}
	}
	return holds
}

// skipReference still reads a shared pointer or map, because a field that stays may repeat it.
func (d *decoder) skipReference(s *shape) (holds bool) {
	head := d.uint()
	if head == headNil {
		return false
	}
	if head == headAgain && s.kind != kindSlice {
		earlier := d.shared[d.below(len(d.shared))]
		return earlier.Kind() != reflect.Map || earlier.Len() > 0
	}
	n, shared := d.length(head)
	if s.kind == kindPointer {
		n = 1
	}
	if shared && s.kind != kindSlice {
		if d.keep(s, head) {
			return n > 0
		}
		d.shared = append(d.shared, reflect.Value{})
	}
	if shared && s.kind != kindMap {
		d.place()
	}
	d.skipParts(s, n)
	return n > 0
}

// keep reads a shared pointer or map after its head, if this build still has a type for it.
func (d *decoder) keep(s *shape, head uint64) bool {
	p := d.counterpart(s)
	if elem := d.counterpart(s.elem); p == nil && s.kind == kindPointer && elem != nil {
		p = shapeOf(reflect.PointerTo(elem.t), elem.options)
	}
	if p == nil || p.kind != s.kind {
		return false
	}
	if v := reflect.New(p.t).Elem(); s.kind == kindMap {
		d.entries(s, p, v, head)
	} else {
		d.pointer(s, p, v, head)
	}
	return true
}

func (d *decoder) skipCoded(s *shape) (holds bool) {
	as := d.below(asBoth + 1)
	switch as {
	case asZero:
	case asKind:
		d.skip(s.elem)
	default:
		d.text()
	}
	if as == asBoth {
		for range d.count() {
			d.skip(s.elem.fields[d.below(len(s.elem.fields))].shape)
		}
	}
	return as != asZero && as != asZeroText
}
