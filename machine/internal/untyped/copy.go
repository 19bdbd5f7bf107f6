package untyped

import (
	"encoding/json"
	"reflect"
)

// copier replaces all that a value refers to by copies. Commands wait meanwhile, so it refuses only what it
// cannot copy, and leaves the rest to the checker.
type copier struct {
	planner
	depth  int
	path   map[[2]any]bool // The types and addresses that enclose the present value, below cycleDepth.
	shared *sharing        // It notes the references, unless it is nil.
	bytes  plan            // The plan of a []byte, unless the copy is deep.
	deep   bool            // Even a []byte is copied.
	lossy  bool            // The copy of a value with its own encoding is what its methods make of it.
}

const cycleDepth = 200

func newCopier(deep bool, bytes plan) *copier {
	c := &copier{path: map[[2]any]bool{}, deep: deep, bytes: bytes}
	c.planner = newPlanner(c.planOf)
	return c
}

func (c *copier) planOf(at site) plan {
	switch t, kind := at.Type, at.Type.Kind(); {
	case isTime(t), isFlat(t) && !c.lossy:
		return nil
	case !c.deep && (t == reflect.TypeFor[[]byte]() || t == reflect.TypeFor[json.RawMessage]()):
		return c.bytes
	case kind == reflect.Interface:
		return c.ofInterface(at)
	case isCoded(t) && (c.lossy || !isShallow(t)):
		return c.byEncoding(at)
	case kind == reflect.Struct:
		return c.ofFields(t, c.ofField)
	case kind == reflect.Array:
		return c.ofElements(at)
	case hasElem(t):
		return c.acyclic(at, c.shared.watch(at, c.ofReference(at)))
	default:
		return nil
	}
}

func (c *copier) ofField(at site, f reflect.StructField) plan {
	if !isSettable(f) {
		return nil
	}
	if isImmutable(f) {
		return c.shared.ignore(c.plan(at))
	}
	return c.plan(at)
}

func (c *copier) ofReference(at site) plan {
	element := c.plan(at.elem())
	switch {
	case mayWriteNil(at.Type) && (c.lossy || element != nil):
		return c.ofFragilePointer(at, element)
	case at.Type.Kind() == reflect.Pointer:
		return func(v reflect.Value) { v.Set(altered(v.Elem(), element).Addr()) }
	case isMap(at.Type):
		walk, entry := &entries{}, c.ofEntry(at)
		return func(m reflect.Value) { walk.replace(m, entry) }
	}
	elements, spare := c.ofElements(at), reflect.New(at.Type).Elem()
	return func(v reflect.Value) {
		n := v.Len()
		if n == 0 {
			return
		}
		spare.Set(v)
		v.SetZero()
		v.Grow(n) // Unlike MakeSlice, it allocates only the elements.
		v.SetLen(n)
		reflect.Copy(v, spare)
		spare.SetZero()
		c.run(elements, v)
	}
}

// ofInterface keeps only the text of an error.
func (c *copier) ofInterface(at site) plan {
	return func(v reflect.Value) {
		if v.IsNil() {
			return
		}
		if at.Type == reflect.TypeFor[error]() {
			v.Set(c.restored(at, v))
		} else if d := c.plan(site{v.Elem().Type(), at.name}); d != nil {
			v.Set(altered(v.Elem(), d))
		}
	}
}

// byEncoding copies a value whose methods, or functions registered with the library, know its inside.
func (c *copier) byEncoding(at site) plan {
	restore, z := c.restorerOf(at), newZones()
	return func(v reflect.Value) {
		if v.IsZero() {
			return
		}
		back := restore(v)
		if c.err == nil && !c.lossy {
			if notes := z.amendments(v, back); notes != nil {
				back, _ = amended(back, notes)
				c.changed[at.Type] = true
			}
		}
		v.Set(back)
	}
}

// acyclic follows a reference unless it is nil, or leads back to itself.
func (c *copier) acyclic(at site, follow plan) plan {
	return func(v reflect.Value) {
		if v.IsNil() {
			return
		}
		if c.depth++; c.depth > cycleDepth {
			self := [2]any{at.Type, v.UnsafePointer()}
			if c.path[self] {
				c.fail(at, "it is part of a cycle", "refer to other entries by their keys")
			}
			c.path[self] = true
			defer delete(c.path, self)
		}
		c.run(follow, v)
		c.depth--
	}
}
