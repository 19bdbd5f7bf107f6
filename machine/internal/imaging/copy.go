package imaging

import (
	"cmp"
	"encoding/json"
	"fmt"
	"reflect"
	"time"
)

// copier detaches the values of an image from the machine, and finds those that a restore would not bring
// back. It makes one function for each type, so that a value costs no look at its type.
type copier struct {
	plans    map[site]*detach
	depth    int
	path     map[[2]any]bool // The types and addresses that enclose the present value, below cycleDepth.
	shared   *sharing        // It is nil, except in the pause.
	optional []*use
	layouts  layouts
	trip     trip
	err      error
	bytes    detach // The plan of a []byte, unless the copy is deep.
	deep     bool   // Even a []byte is copied.
	paused   bool   // Commands wait, so the plans only copy. Later plans check the copy.
	doubts   bool   // Only decoding a whole value shows whether it can be read.
	compares bool   // Only a comparison with the decoded value shows whether all has come back.
	replaces bool   // Some plan changes its value, even if it only checks the copy.
	zoned    bool   // Some time may have another zone than UTC.
	suspects []suspect
}

// site is a type, with the field or the map that has it.
type site struct {
	Type reflect.Type // An embedded Type would keep the linker from dropping unused methods.
	name string
}

// detach replaces what an addressable value refers to by copies. It is nil if there is nothing to do.
type detach func(v reflect.Value)

const cycleDepth = 200

// newCopier returns a copier for the time in which commands wait.
func newCopier(deep bool, bytes detach) *copier {
	return &copier{
		plans: map[site]*detach{}, path: map[[2]any]bool{}, layouts: layouts{},
		deep: deep, bytes: bytes, paused: true,
	}
}

// endPause makes the later plans check the copy.
func (c *copier) endPause() {
	c.paused, c.replaces = false, false
	c.bytes, c.shared = nil, nil
	c.plans = map[site]*detach{}
}

func (at site) refusal(why, remedy string) error {
	return fmt.Errorf("machine: a snapshot cannot store %s, a %v: %s: %s, or exempt a field by the tag "+
		"`msgpack:\"-\"`: with DigestEvery, see \"Change the bytes of a snapshot\" in docs/upgrade.md",
		at.name, at.Type, why, remedy)
}

func (c *copier) fail(at site, why, remedy string) { c.err = cmp.Or(c.err, at.refusal(why, remedy)) }

func (c *copier) run(d detach, v reflect.Value) {
	if d != nil && c.err == nil {
		d(v)
	}
}

func (c *copier) plan(at site) detach {
	if d := c.plans[at]; d != nil {
		return *d
	}
	d := new(detach)
	c.plans[at], *d = d, func(v reflect.Value) { c.run(*d, v) } // For a type that contains itself.
	c.doubts = c.doubts || decodesItself(at.Type) != hasEncoder(at.Type)
	kind := at.Type.Kind()
	coded := kind != reflect.Pointer && encodesItself(at.Type) || isOpaque(at.Type)
	isTime := at.Type == reflect.TypeFor[time.Time]()
	if coded && !isTime && !c.paused {
		c.zoned = c.zoned || mayHoldTime(at.Type, map[reflect.Type]bool{})
	}
	switch {
	case isTime && !c.paused:
		*d = c.noteZone
	case isTime, c.paused && isFlat(at.Type),
		!c.paused && at.Type == reflect.TypeFor[error]():
		*d = nil
	case !c.deep && (at.Type == reflect.TypeFor[[]byte]() || at.Type == reflect.TypeFor[json.RawMessage]()):
		*d = c.bytes
	case kind == reflect.Interface:
		*d, c.doubts = c.ofInterface(at), true
	case coded && c.paused != isShallow(at.Type):
		*d = c.byEncoding(at) // It runs once: in the pause only if nothing else can copy the value.
	case coded && !c.paused:
		*d = nil
	case kind == reflect.Struct:
		*d = c.ofStruct(at)
	case kind == reflect.Array:
		*d = c.ofElements(at)
	case kind == reflect.Pointer, kind == reflect.Slice, kind == reflect.Map:
		*d = c.acyclic(at, c.shared.watch(at, c.ofReference(at)))
	case kind == reflect.Func, kind == reflect.Chan, kind == reflect.Complex64, kind == reflect.Complex128:
		*d = c.byTrial(at)
	default:
		*d = nil
	}
	return *d
}

func (c *copier) noteZone(v reflect.Value) {
	t, _ := reflect.TypeAssert[time.Time](v)
	c.zoned = c.zoned || t.Location() != time.UTC
}

// byTrial names the field of a type that the library only knows if a function is registered for it.
func (c *copier) byTrial(at site) detach {
	if c.paused {
		return nil
	}
	return func(v reflect.Value) { c.restored(at, v) }
}

// isFlat reports whether an assignment copies all of a value that can change.
func isFlat(t reflect.Type) bool { return t.Comparable() && !refers(t) || t.PkgPath() == "net/netip" }

// isShallow reports whether a type is flat, or a slice or map of flat values.
func isShallow(t reflect.Type) bool {
	lists := t.Kind() == reflect.Slice || t.Kind() == reflect.Map && isFlat(t.Key())
	return isFlat(t) || lists && isFlat(t.Elem())
}

func (c *copier) ofElements(at site) detach {
	element := c.plan(site{at.Type.Elem(), at.name})
	if element == nil {
		return nil
	}
	return func(v reflect.Value) {
		for i := range v.Len() {
			c.run(element, v.Index(i))
		}
	}
}

func (c *copier) ofReference(at site) detach {
	element := c.plan(site{at.Type.Elem(), at.name})
	var key detach
	if at.Type.Kind() == reflect.Map {
		key = c.plan(site{at.Type.Key(), at.name})
	}
	switch {
	case mayWriteNil(at.Type) && (!c.paused || element != nil):
		return c.ofFragilePointer(at, element)
	case !c.paused && element == nil && key == nil:
		return nil
	case at.Type.Kind() == reflect.Map:
		return c.ofMap(at.Type, key, element)
	case at.Type.Kind() == reflect.Pointer && c.paused:
		return func(v reflect.Value) { v.Set(c.copied(element, v.Elem()).Addr()) }
	case at.Type.Kind() == reflect.Pointer:
		return func(v reflect.Value) { element(v.Elem()) }
	case !c.paused:
		return c.ofElements(at)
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

func (c *copier) ofMap(t reflect.Type, key, element detach) detach {
	keys, elements := spares{of: t.Key()}, spares{of: t.Elem()}
	return func(v reflect.Value) {
		var m reflect.Value
		if c.paused || c.replaces && v.Len() > 0 {
			m = reflect.MakeMapWithSize(t, v.Len())
			defer v.Set(m)
		}
		if v.Len() == 0 {
			return
		}
		k, e := keys.get(), elements.get()
		for entry := v.MapRange(); entry.Next(); {
			k.SetIterKey(entry)
			e.SetIterValue(entry)
			c.run(key, k)
			c.run(element, e)
			if m.IsValid() {
				m.SetMapIndex(k, e)
			}
		}
		keys.put(k)
		elements.put(e)
	}
}

func (c *copier) copied(d detach, v reflect.Value) reflect.Value {
	fresh := addressable(v)
	c.run(d, fresh)
	return fresh
}

// acyclic follows a reference unless it is nil, or leads back to itself.
func (c *copier) acyclic(at site, follow detach) detach {
	if follow == nil {
		return nil
	}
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

func (c *copier) ofStruct(at site) detach {
	if flattensForEver(at.Type) {
		return func(reflect.Value) { c.fail(at, "it embeds itself", "give the embedded field a name") }
	}
	written, _ := stateFields(at.Type)
	if !c.paused {
		c.suspect(at.Type)
	}
	var steps []detach
	for _, f := range written {
		field := siteOf(at.Type, f)
		d := c.plan(field)
		if isImmutable(f) {
			d = c.shared.ignore(d)
		}
		if !c.paused && f.IsExported() && mayOmit(at.Type, f) {
			d = c.noteUse(f, d)
		}
		if !f.IsExported() && (f.Type.Kind() != reflect.Struct || encodesItself(f.Type) || isOpaque(f.Type)) {
			d = func(v reflect.Value) {
				if !v.IsZero() {
					c.fail(field, "a restore cannot set it", "give the field an exported name")
				}
			}
		}
		if i := f.Index[0]; d != nil {
			steps = append(steps, func(v reflect.Value) { d(v.Field(i)) })
		}
	}
	if steps == nil {
		return nil
	}
	return func(v reflect.Value) {
		for _, step := range steps {
			c.run(step, v)
		}
	}
}

// suspect notes what the library may lose of a struct.
func (c *copier) suspect(t reflect.Type) {
	c.suspects = append(c.suspects, suspectsIn(t)...)
	c.compares = c.compares || len(c.suspects) > 0
	for f := range t.Fields() {
		c.doubts = c.doubts || f.Anonymous // The library flattens it by rules of its own.
		// An embedded pointer stays nil unless the image has one of its fields.
		c.compares = c.compares || mayFlatten(f) && f.Type.Kind() == reflect.Pointer
	}
}
