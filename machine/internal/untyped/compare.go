package untyped

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"
)

// Embedding and tags can make the library lose a field without an error. So an image decodes each value of
// such a type, and compares the result with the original.

// suspect is a field that the library may lose.
type suspect struct {
	at          site
	why, remedy string
	spreads     bool // The field can also spoil the values of other fields.
}

// suspectsIn returns the suspects among the fields of a struct.
func suspectsIn(t reflect.Type) (all []suspect) {
	l := layoutOf(t)
	for _, s := range l.shadowed() {
		all = append(all, shadowedIn(t, s, l.nested))
	}
	for _, s := range l.written {
		switch at := s.at; {
		case tagOf(s.field).HasOption("intern"):
			all = append(all, suspect{
				at: at, why: "its option intern spoils the strings", spreads: true,
				remedy: "remove that option, and give the field a type that also reads the earlier snapshots",
			})
		case s.optional && mayLookEmpty(at.Type):
			all = append(all, suspect{
				at: at, why: "the option omitempty drops a value that is not zero",
				remedy: "remove that option",
			})
		}
	}
	return all
}

// shadowedIn advises a new name for the field that is lost. Earlier images must still give all other fields,
// so the advice keeps the form of each embedded struct: one that is flattened stays so, and so does a nested
// one.
func shadowedIn(t reflect.Type, s slot, nested []slot) suspect {
	owner, _, _ := strings.Cut(cmp.Or(s.owner.Name(), "Other"), "[")
	remedy := fmt.Sprintf("give this field another name by a tag such as `msgpack:%q`", owner+s.field.Name)
	if s.owner != t {
		remedy += fmt.Sprintf(" (in a copy of %v, if commands or other data have that type too)", s.owner)
	}
	steps := []string{remedy}
	for _, n := range nested {
		const step = "add the option noinline to the tag of %s, which snapshots have as one value"
		steps = append(steps, fmt.Sprintf(step, n.at.name))
	}
	return suspect{
		at: s.at, remedy: strings.Join(steps, ", and "), spreads: true,
		why: fmt.Sprintf("it would not come back, because another field of %v has its name %q", t, s.name),
	}
}

// mayLookEmpty reports whether the option omitempty can drop a value of a type that is not zero. For example,
// the library takes each netip.Addr for empty, because that struct exports no field.
func mayLookEmpty(t reflect.Type) bool {
	coded := t.Kind() == reflect.Struct && encodesItself(t)
	hidden := coded || isOpaque(t) || t.Kind() == reflect.Interface
	return !isTime(t) && (hidden || has[interface{ IsZero() bool }](t))
}

// difference is the path to a value that differs, from its own field outwards.
type difference struct{ path []site }

// checkSame returns an error unless a value has come back. Undecoded is the error of its decoding. It accepts
// the differences that "The earlier format" in machine/README.md names.
func (c *checker) checkSame(at site, was, is reflect.Value, undecoded error) error {
	if undecoded != nil {
		return errors.Join(undecoded, c.blame(func(s suspect) bool { return s.spreads }))
	}
	var d *difference
	err := at.try(func() error {
		d = compare(was, is)
		return nil
	})
	if d == nil {
		return err
	}
	d.path = append(d.path, at)
	for _, field := range d.path {
		if err := c.blame(func(s suspect) bool { return s.at == field }); err != nil {
			return err
		}
	}
	return cmp.Or(c.blame(func(s suspect) bool { return s.spreads }),
		d.path[0].refusal("it would come back with another value", "embed a struct in place of a pointer"))
}

// blame returns the refusal of the first suspect that fits, or nil.
func (c *checker) blame(fits func(suspect) bool) error {
	if i := slices.IndexFunc(c.suspects, fits); i >= 0 {
		return c.suspects[i].at.refusal(c.suspects[i].why, c.suspects[i].remedy)
	}
	return nil
}

func differsIf(unequal bool) *difference {
	if unequal {
		return &difference{}
	}
	return nil
}

func isEmptyCollection(v reflect.Value) bool {
	return (v.Kind() == reflect.Slice || v.Kind() == reflect.Map) && v.Len() == 0
}

// compare returns the first difference, or nil. The method Equal judges a value that is stored or omitted as
// a whole. It cannot excuse a single lost field, because it may only compare identities.
func compare(was, is reflect.Value) *difference {
	f := traitsOf(was.Type())
	d := compareForms(f, was, is)
	if d != nil && (f.isEncoded || f.mayLookEmpty && is.IsZero()) && isEquivalent(was, is) {
		return nil
	}
	return d
}

func compareForms(f *traits, was, is reflect.Value) *difference {
	switch kind := was.Kind(); {
	case kind == reflect.Interface && !was.IsNil() && !is.IsNil() && was.Elem().Type() == is.Elem().Type():
		return compare(was.Elem(), is.Elem())
	case kind == reflect.Interface && is.IsNil() && isEmptyCollection(was.Elem()):
		return nil
	case kind == reflect.Interface:
		return differsIf(was.IsNil() != is.IsNil() && encodingOf(was) != encodingOf(is))
	case f.isEncoded: // Such a value may be written in several ways, but a lost one is zero.
		return differsIf(was.IsZero() != is.IsZero() && encodingOf(was) != encodingOf(is))
	case kind == reflect.Struct:
		return compareFields(f.fields, was, is)
	case kind == reflect.Pointer && !was.IsNil() && !is.IsNil():
		return compare(was.Elem(), is.Elem())
	case kind == reflect.Map:
		return compareEntries(was, is)
	case kind == reflect.Slice, kind == reflect.Array:
		return compareElements(was, is)
	case was.CanFloat():
		return differsIf(cmp.Compare(was.Float(), is.Float()) != 0) // NaN equals NaN here.
	default:
		return differsIf(!was.Equal(is))
	}
}

func compareFields(fields []reflect.StructField, was, is reflect.Value) *difference {
	for _, f := range fields {
		before, after := was.Field(f.Index[0]), is.Field(f.Index[0])
		if f.Anonymous && before.Kind() == reflect.Pointer && before.IsNil() && !after.IsNil() {
			before = reflect.New(f.Type.Elem()) // A nil pointer may come back as a zero struct.
		}
		if d := compare(before, after); d != nil {
			d.path = append(d.path, siteOf(was.Type(), f))
			return d
		}
	}
	return nil
}

func compareElements(was, is reflect.Value) *difference {
	if was.Len() != is.Len() {
		return &difference{}
	}
	if was.Kind() == reflect.Slice && was.Type().Elem().Kind() == reflect.Uint8 {
		return differsIf(!bytes.Equal(was.Bytes(), is.Bytes()))
	}
	for i := range was.Len() {
		if d := compare(was.Index(i), is.Index(i)); d != nil {
			return d
		}
	}
	return nil
}

func compareEntries(was, is reflect.Value) *difference {
	if was.Len() != is.Len() {
		return &difference{}
	}
	// A pointer or a time as a key comes back as another key.
	encoded := sync.OnceValue(func() map[string][]entry { return newOrderly().byKey(is) })
	for key, before := range was.Seq2() {
		candidates := []entry{{key, is.MapIndex(key)}}
		if !candidates[0].value.IsValid() {
			candidates = encoded()[encodingOf(key)]
		}
		d := &difference{}
		for i := 0; d != nil && i < len(candidates); i++ {
			d = compare(before, candidates[i].value)
		}
		if d != nil {
			return d
		}
	}
	return nil
}

// A value may come back in another form that means the same, as 0 for a decimal of 0.00. Only its type knows
// that. So these functions ask its method Equal.

// isEquivalent reports whether the method Equal of a type accepts what has come back. A struct without an
// Equal of its own needs equivalent fields.
func isEquivalent(was, is reflect.Value) bool {
	switch {
	case callsEqual(was, is):
		return true
	case was.Kind() == reflect.Struct:
		for i := range was.NumField() {
			if !isEquivalent(was.Field(i), is.Field(i)) {
				return false
			}
		}
		return true
	case isEmptyCollection(was):
		return is.Len() == 0 && (was.IsNil() || !is.IsNil())
	default:
		return was.Comparable() && was.Equal(is)
	}
}

// isSame reports whether two addressable values have no difference at all.
func isSame(a, b reflect.Value) bool {
	return reflect.DeepEqual(a.Addr().Interface(), b.Addr().Interface())
}

// callsEqual reports whether a type has its own method Equal, and each of two values accepts the other.
func callsEqual(a, b reflect.Value) bool {
	if !a.CanInterface() || !declaresEqual(a.Type()) {
		return false
	}
	a, b = addressable(a), addressable(b)
	return accepts(a, b) && accepts(b, a)
}

// equalOf returns the signature of a type's method Equal, with either receiver, or nil. The name is a
// constant, so that the linker can still drop all other unused methods.
func equalOf(t reflect.Type) reflect.Type {
	if t.Kind() == reflect.Interface {
		method, _ := t.MethodByName("Equal")
		return method.Type
	}
	if method := reflect.Zero(reflect.PointerTo(t)).MethodByName("Equal"); method.IsValid() {
		return method.Type()
	}
	return nil
}

// declaresEqual reports whether a type has a method Equal that cannot be that of an embedded field. Such a
// method would know nothing of the other fields. A pointer has no Equal here, so it never equals nil.
func declaresEqual(t reflect.Type) bool {
	equal := equalOf(t)
	promotes := func(f reflect.StructField) bool { return f.Anonymous && equalOf(pointedTo(f.Type)) == equal }
	return equal != nil && !hasField(t, promotes)
}

// accepts calls Equal with a value, and then with its address. An argument of the wrong type is a panic.
func accepts(receiver, argument reflect.Value) bool {
	says := func(argument reflect.Value) bool {
		return succeeds(func() bool {
			return receiver.Addr().MethodByName("Equal").Call([]reflect.Value{argument})[0].Bool()
		})
	}
	return says(argument) || says(argument.Addr())
}
