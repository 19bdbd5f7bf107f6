package untyped

import (
	"fmt"
	"reflect"
	"sync"
	"time"
)

// checker refuses the values of a copy that a restore would not bring back, and notes what the writer must
// know of them. It runs while commands go on, and changes no value. The copy has no cycles.
type checker struct {
	planner
	uses     []*use
	suspects []suspect
	doubts   bool // Only decoding a whole value shows whether it can be read.
	compares bool // Only a comparison with the decoded value shows whether all has come back.
	zoned    bool // Some time may have another zone than UTC.
}

// newChecker goes on from what a copier has found.
func newChecker(after *copier) *checker {
	c := &checker{}
	c.planner = newPlanner(c.planOf)
	c.changed, c.err = after.changed, after.err
	return c
}

func (c *checker) planOf(at site) plan {
	t, kind := at.Type, at.Type.Kind()
	c.doubts = c.doubts || kind == reflect.Interface || decodesItself(t) != hasEncoder(t)
	switch {
	case isTime(t):
		return c.noteZone
	case t == reflect.TypeFor[error]():
		return nil
	case kind == reflect.Interface:
		return c.ofInterface(at)
	case isCoded(t):
		return c.ofCoded(at)
	case kind == reflect.Struct:
		return c.ofStruct(at)
	case kind == reflect.Array, kind == reflect.Slice:
		return c.ofElements(at)
	case kind == reflect.Map:
		return c.ofMap(at)
	case kind == reflect.Pointer:
		return c.ofPointer(at)
	case kind == reflect.Func, kind == reflect.Chan, kind == reflect.Complex64, kind == reflect.Complex128:
		return func(v reflect.Value) { c.restored(at, v) } // The library needs a registered function.
	default:
		return nil
	}
}

func (c *checker) noteZone(v reflect.Value) {
	t, _ := reflect.TypeAssert[time.Time](v)
	c.zoned = c.zoned || t.Location() != time.UTC
}

func (c *checker) ofMap(at site) plan {
	if c.plan(at.elem()) == nil && c.plan(at.key()) == nil {
		return nil
	}
	walk, entry := &entries{}, c.ofEntry(at)
	return func(m reflect.Value) { walk.each(m, entry) }
}

// ofCoded tries out a value with its own encoding, unless the copier had to do that.
func (c *checker) ofCoded(at site) plan {
	c.zoned = c.zoned || mayHoldTime(at.Type)
	restore, shallow := c.restorerOf(at), isShallow(at.Type)
	noteZero := sync.OnceFunc(func() {
		c.doubts = true // Its struct may omit it.
		if newZones().amendmentsOf(reflect.Zero(at.Type)) != nil {
			c.changed[at.Type] = true
		}
	})
	return func(v reflect.Value) {
		if v.IsZero() {
			noteZero()
		} else if shallow && !c.changed[at.Type] && !isSame(v, restore(v)) {
			c.changed[at.Type] = true // The writer tries out all values of such a type.
		}
	}
}

// ofInterface refuses a value that would come back with another type.
func (c *checker) ofInterface(at site) plan {
	return func(v reflect.Value) {
		if v.IsNil() {
			return
		}
		held := site{v.Elem().Type(), at.name}
		if d := c.plan(held); d != nil {
			altered(v.Elem(), d)
		}
		if c.err != nil || at.Type.NumMethod() == 0 && keepsItsType(v.Elem()) {
			return
		}
		if back := c.restored(at, v); c.err == nil && (back.IsNil() || back.Elem().Type() != held.Type) {
			c.fail(held, fmt.Sprintf("an interface forgets that type, so it would come back as %T",
				back.Interface()), "use a concrete type in place of the interface")
		}
	}
}

// keepsItsType reports whether a value surely comes back with its type in an interface. The type of an
// integer follows its value.
func keepsItsType(v reflect.Value) bool {
	switch v.Type() {
	case reflect.TypeFor[bool](), reflect.TypeFor[string](), reflect.TypeFor[float64](),
		reflect.TypeFor[time.Time]():
		return true
	case reflect.TypeFor[[]any](), reflect.TypeFor[map[string]any]():
		return !v.IsNil()
	default:
		return false
	}
}

func (c *checker) ofStruct(at site) plan {
	if flattensForEver(at.Type) {
		return func(reflect.Value) { c.fail(at, "it embeds itself", "give the embedded field a name") }
	}
	c.suspects = append(c.suspects, suspectsIn(at.Type)...)
	c.compares = c.compares || len(c.suspects) > 0
	for f := range at.Type.Fields() {
		c.doubts = c.doubts || f.Anonymous // The library flattens it by rules of its own.
		// An embedded pointer stays nil unless the image has one of its fields.
		c.compares = c.compares || mayFlatten(f) && f.Type.Kind() == reflect.Pointer
	}
	return c.ofFields(at.Type, func(field site, f reflect.StructField) plan {
		if f.IsExported() {
			return c.noteUse(at.Type, f, c.plan(field))
		}
		return c.ofUnexported(field, f)
	})
}

func (c *checker) ofUnexported(at site, f reflect.StructField) plan {
	if d := c.plan(at); isSettable(f) {
		return d
	}
	return func(v reflect.Value) {
		if !v.IsZero() {
			c.fail(at, "a restore cannot set it", "give the field an exported name")
		}
	}
}
