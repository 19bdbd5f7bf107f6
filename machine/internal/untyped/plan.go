package untyped

import (
	"cmp"
	"fmt"
	"reflect"
)

// site is a type, with the field or the map that has it.
type site struct {
	Type reflect.Type // An embedded Type would keep the linker from dropping unused methods.
	name string
}

func siteOf(owner reflect.Type, f reflect.StructField) site {
	return site{f.Type, owner.String() + "." + f.Name}
}

func (at site) key() site  { return site{at.Type.Key(), at.name} }
func (at site) elem() site { return site{at.Type.Elem(), at.name} }

func (at site) refusal(why, remedy string) error {
	return fmt.Errorf("machine: a snapshot cannot store %s, a %v: %s: %s, or exempt a field by the tag "+
		"`msgpack:\"-\"`: with DigestEvery, see \"Change the bytes of a snapshot\" in docs/upgrade.md",
		at.name, at.Type, why, remedy)
}

// plan works on an addressable value of one site. It is nil if there is nothing to do.
type plan func(v reflect.Value)

// planner walks through values, for the copier and the checker. It makes one plan for each site, so that a
// value costs no look at its type.
type planner struct {
	choose  func(site) plan
	plans   map[site]*plan
	trip    trip
	changed map[reflect.Type]bool // The types of the values that their own methods would change.
	err     error                 // It ends the walk.
}

func newPlanner(choose func(site) plan) planner {
	return planner{choose: choose, plans: map[site]*plan{}, changed: map[reflect.Type]bool{}}
}

func (p *planner) fail(at site, why, remedy string) { p.err = cmp.Or(p.err, at.refusal(why, remedy)) }

func (p *planner) run(d plan, v reflect.Value) {
	if d != nil && p.err == nil {
		d(v)
	}
}

func (p *planner) plan(at site) plan {
	d := p.plans[at]
	if d == nil {
		d = new(plan)
		p.plans[at], *d = d, func(v reflect.Value) { p.run(*d, v) } // For a type that contains itself.
		*d = p.choose(at)
	}
	return *d
}

func (p *planner) ofElements(at site) plan {
	element := p.plan(at.elem())
	if element == nil {
		return nil
	}
	return func(v reflect.Value) {
		for i := range v.Len() {
			p.run(element, v.Index(i))
		}
	}
}

// ofFields runs a plan on each written field of a struct.
func (p *planner) ofFields(t reflect.Type, planOf func(site, reflect.StructField) plan) plan {
	var steps []plan
	for _, f := range writtenFields(t) {
		if i, d := f.Index[0], planOf(siteOf(t, f), f); d != nil {
			steps = append(steps, func(v reflect.Value) { d(v.Field(i)) })
		}
	}
	if steps == nil {
		return nil
	}
	return func(v reflect.Value) {
		for _, step := range steps {
			p.run(step, v)
		}
	}
}

// ofEntry returns what a walk does to an entry of a map.
func (p *planner) ofEntry(at site) func(key, element reflect.Value) {
	ofKey, ofElement := p.plan(at.key()), p.plan(at.elem())
	return func(key, element reflect.Value) {
		p.run(ofKey, key)
		p.run(ofElement, element)
	}
}
