package typed

import "reflect"

// storedPlace is a place as a snapshot has it.
type storedPlace struct {
	group, length, index int
	elem                 *shape // It is nil if there are no steps.
	steps                []int
}

func (d *decoder) place() (at storedPlace) {
	at.group = d.count()
	at.length = d.count()
	at.index = d.below(at.length)
	for i := range d.count() {
		if i == 0 {
			at.elem = &d.shapes[d.below(len(d.shapes))]
		}
		at.steps = append(at.steps, d.below(1<<31-1))
	}
	return at
}

// counterpart returns the present shape that takes the values of a stored one, or nil.
func (d *decoder) counterpart(s *shape) *shape {
	if s.t != nil { // It is a type in an interface.
		return s
	}
	if d.others == nil {
		d.others = counterparts(d.root)
	}
	return d.others[s]
}

// locate returns the value at a place, for a reference to elements of the shape elem. Unless that value is a
// field, it is the element of a list at an index. The value is invalid if this build has dropped its memory.
func (d *decoder) locate(at storedPlace, elem *shape) (v, list reflect.Value, index int) {
	s := at.elem
	if s != nil {
		elem = d.counterpart(s)
	}
	if elem == nil {
		return v, list, 0
	}
	list, index = d.groups[at.group], at.index
	if !list.IsValid() {
		list = reflect.MakeSlice(reflect.SliceOf(elem.t), at.length, d.reserve(at.length))
		d.groups[at.group] = list
	}
	if list.Len() != at.length {
		check(damaged("two lengths for one piece of shared memory"))
	}
	v = list.Index(index)
	p := shapeOf(v.Type(), elem.options)
	for _, step := range at.steps {
		s, p = s.plain(), p.plain()
		switch {
		case s.kind == kindArray && p.kind == kindArray && step < p.length:
			list, index = v, step
			s, p, v = s.elem, p.elem, v.Index(step)
		case step < len(s.fields) && d.takersOf(s, p)[step] != nil:
			taker := d.takersOf(s, p)[step]
			s, p, v, list = s.fields[step].shape, taker.shape, taker.of(v), reflect.Value{}
		default:
			return reflect.Value{}, reflect.Value{}, 0
		}
	}
	return v, list, index
}

// allocate sets a pointer to the memory for its value.
func (d *decoder) allocate(s, p *shape, pointer reflect.Value, shared bool) {
	var target reflect.Value
	if shared {
		target, _, _ = d.locate(d.place(), p.elem)
	}
	if target.IsValid() {
		d.share(s, p, pointer, target.Addr())
	} else {
		pointer.Set(reflect.New(p.elem.t))
	}
	if shared {
		d.shared = append(d.shared, pointer.Elem().Addr())
	}
}

// again sets a shared pointer or map that has occurred before.
func (d *decoder) again(s, p *shape, v reflect.Value) {
	d.share(s, p, v, d.shared[d.below(len(d.shared))])
}

func (d *decoder) share(s, p *shape, v, with reflect.Value) {
	if !with.IsValid() || !with.CanConvert(p.t) {
		d.misfit("a "+s.String()+" that is shared with a field of another type", p)
	}
	v.Set(with.Convert(p.t))
}

// window sets a slice to its part of shared memory. It reports false if the types now differ, so that no
// command of this build could share that memory either.
func (d *decoder) window(at storedPlace, p *shape, slice reflect.Value, n int) bool {
	_, list, from := d.locate(at, p.elem)
	if !list.IsValid() || list.Type().Elem() != p.elem.t || from+n > list.Len() {
		return false
	}
	slice.Set(list.Slice3(from, from+n, from+n))
	return true
}
