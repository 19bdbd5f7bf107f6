package imaging

import (
	"cmp"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/vmihailenco/msgpack/v5"
)

// copier detaches the values of MapImage from the machine, and finds those that RestoreMap would not bring
// back. It makes one function for each type, so that a value costs no look at its type.
type copier struct {
	plans    map[site]*detach
	depth    int
	path     map[[2]any]bool // The types and addresses that enclose the present value, below cycleDepth.
	warnings []string
	err      error
	bytes    detach // The plan of a []byte, unless the copy is deep.
	deep     bool   // Even a []byte is copied.
	paused   bool   // Commands wait, so the plans only copy. Later plans check the copy.
	doubts   bool   // Only decoding a whole value shows whether it can be read.
	compares bool   // Only a comparison with the decoded value shows whether all has come back.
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
	return &copier{plans: map[site]*detach{}, path: map[[2]any]bool{}, deep: deep, bytes: bytes, paused: true}
}

func (at site) refusal(why, remedy string) error {
	return fmt.Errorf("machine: MapImage cannot store %s, a %v: %s: %s, or exempt a field by the tag "+
		"`msgpack:\"-\"`: with DigestEvery, see \"Change the bytes of a snapshot\" in docs/upgrade.md",
		at.name, at.Type, why, remedy)
}

func (c *copier) fail(at site, why, remedy string) { c.err = cmp.Or(c.err, at.refusal(why, remedy)) }

func (c *copier) warn(name, what string) {
	if text := name + " " + what; !slices.Contains(c.warnings, text) {
		c.warnings = append(c.warnings, text)
	}
}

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
	c.doubts = c.doubts || decodesItself(at.Type) != encodesItself(at.Type)
	kind := at.Type.Kind()
	coded := kind != reflect.Pointer && encodesItself(at.Type) || isOpaque(at.Type)
	switch {
	case at.Type == reflect.TypeFor[time.Time](), c.paused && isFlat(at.Type),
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
		*d = c.acyclic(at, c.ofReference(at))
	default:
		*d = nil
	}
	return *d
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
	case at.Type.Kind() == reflect.Pointer:
		return func(v reflect.Value) { v.Set(c.copied(element, v.Elem()).Addr()) }
	case at.Type.Kind() == reflect.Slice:
		elements := c.ofElements(at)
		return func(v reflect.Value) {
			v.Set(reflect.AppendSlice(v.Slice3(0, 0, 0), v))
			c.run(elements, v)
		}
	}
	return func(v reflect.Value) {
		m := reflect.MakeMapWithSize(at.Type, v.Len())
		k, e := reflect.New(at.Type.Key()).Elem(), reflect.New(at.Type.Elem()).Elem()
		for entry := v.MapRange(); entry.Next(); m.SetMapIndex(k, e) {
			k.SetIterKey(entry)
			e.SetIterValue(entry)
			c.run(key, k)
			c.run(element, e)
		}
		v.Set(m)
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
		if !f.IsExported() && (f.Type.Kind() != reflect.Struct || encodesItself(f.Type) || isOpaque(f.Type)) {
			d = func(v reflect.Value) {
				if !v.IsZero() {
					c.fail(field, "RestoreMap cannot set it", "give the field an exported name")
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

// try turns an error or a panic of encoding and decoding into a refusal.
func (at site) try(code func() error) (err error) {
	defer func() {
		if why := cmp.Or[any](recover(), err); why != nil {
			err = at.refusal(fmt.Sprintf("it would not come back (%v)", why), "use a concrete type with "+
				"named, exported fields, or with an UnmarshalBinary that reads all that MarshalBinary writes")
		}
	}()
	return code()
}

// restored encodes a value, and decodes it again.
func (c *copier) restored(at site, v reflect.Value) reflect.Value {
	back := reflect.New(at.Type).Elem()
	c.err = cmp.Or(c.err, at.try(func() error {
		var b strings.Builder
		if err := newEncoder(&b).EncodeValue(v); err != nil {
			return err
		}
		return msgpack.NewDecoder(strings.NewReader(b.String())).DecodeValue(back)
	}))
	return back
}

// These refuse a struct that exports nothing.
const (
	comesBackEmpty = "it would come back empty"
	exportOrEncode = "export its fields, or add MarshalBinary and UnmarshalBinary"
)

// byEncoding copies a value whose methods, or functions registered with the library, know its inside.
func (c *copier) byEncoding(at site) detach {
	var beside []reflect.StructField // The methods of an embedded type know nothing of these.
	embedded := func(f reflect.StructField) bool { return f.Anonymous && encodesItself(f.Type) }
	if at.Type.Kind() == reflect.Struct && slices.ContainsFunc(reflect.VisibleFields(at.Type), embedded) {
		written, omitted := stateFields(at.Type)
		beside = slices.DeleteFunc(append(written, omitted...), embedded)
	}
	var hidden []reflect.StructField
	if !encodesItself(at.Type) {
		_, hidden = stateFields(at.Type)
	}
	hides := func(v reflect.Value) bool {
		return slices.ContainsFunc(hidden, func(f reflect.StructField) bool {
			return !f.IsExported() && !v.FieldByIndex(f.Index).IsZero()
		})
	}
	times := newZones()
	return func(v reflect.Value) {
		if v.IsZero() {
			c.doubts = true // Its struct may omit it.
			return
		}
		back := c.restored(at, v)
		if hides(v) && !hides(back) && !callsEqual(v, back) {
			c.fail(at, comesBackEmpty, exportOrEncode)
		}
		for _, f := range beside {
			switch i := f.Index[0]; {
			case v.Field(i).IsZero(), !back.Field(i).IsZero(), callsEqual(v.Field(i), back.Field(i)):
			case f.IsExported():
				c.fail(at, "the methods of its embedded type omit "+f.Name, "give the embedded field a name")
			case holdsState(f.Type):
				c.fail(siteOf(at.Type, f), "the methods of the embedded type omit it",
					"export it, and give the embedded field a name")
			}
		}
		times.seen = nil
		times.copyZones(v, back)
		v.Set(back)
	}
}

func (c *copier) ofInterface(at site) detach {
	tried := map[reflect.Type]bool{} // All values of these types come back alike, apart from their elements.
	return func(v reflect.Value) {
		if v.IsNil() {
			return
		}
		t, isError := v.Elem().Type(), at.Type == reflect.TypeFor[error]()
		if isError {
			v.Set(c.restored(at, v)) // The library writes only its text.
		} else if d := c.plan(site{t, at.name}); d != nil {
			v.Set(c.copied(d, v.Elem()))
		}
		if c.err != nil || c.paused && !isError || tried[t] {
			return
		}
		tried[t] = t.Kind() <= reflect.Float64 || t.Kind() == reflect.String ||
			t == reflect.TypeFor[[]any]() || t == reflect.TypeFor[map[string]any]()
		integer := v.Elem().CanInt() || v.Elem().CanUint() // Its size follows its value.
		isPointer := t.Kind() == reflect.Pointer && !v.Elem().IsNil()
		switch back := c.restored(at, v); {
		case c.err != nil, !back.IsNil() && back.Elem().Type() == t && !integer:
		case at.Type.NumMethod() == 0 && !back.IsNil() && hasStruct(t):
			c.fail(site{t, at.name}, "an interface forgets the type of a struct", "use a concrete type")
		case isPointer && back.IsNil() && (at.Type.NumMethod() > 0 || hasStruct(t)):
			c.fail(site{t, at.name}, "an interface forgets the type of a pointer", "use a concrete type")
		default:
			c.warn(at.name, "is an interface, whose value may have another type after a restart, "+
				"such as int8 for int: use a concrete type")
		}
	}
}

// hasStruct reports whether a type is a struct with state other than a time, or a collection of such.
func hasStruct(t reflect.Type) bool {
	collections := []reflect.Kind{reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map}
	for depth := 0; depth < cycleDepth && slices.Contains(collections, t.Kind()); depth++ {
		t = t.Elem()
	}
	return t.Kind() == reflect.Struct && t.Size() > 0 && t != reflect.TypeFor[time.Time]()
}
