package imaging

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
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
	omitsAll := false
	for f := range t.Fields() {
		tag, at := tagOf(f), siteOf(t, f)
		switch {
		case f.Name == "_msgpack":
			omitsAll = tag.HasOption("omitempty")
		case tag.HasOption("intern"):
			all = append(all, suspect{
				at: at, why: "its option intern spoils the strings", spreads: true,
				remedy: "remove that option, and give the field a type that also reads the earlier snapshots",
			})
		case (omitsAll || tag.HasOption("omitempty")) && mayLookEmpty(f.Type):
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
		steps = append(steps, fmt.Sprintf(step, siteOf(n.owner, n.field).name))
	}
	return suspect{
		at: siteOf(s.owner, s.field), remedy: strings.Join(steps, ", and "), spreads: true,
		why: fmt.Sprintf("it would not come back, because another field of %v has its name %q", t, s.name),
	}
}

// mayLookEmpty reports whether the option omitempty can drop a value of a type that is not zero. For example,
// the library takes each netip.Addr for empty, because that struct exports no field.
func mayLookEmpty(t reflect.Type) bool {
	if isTime(t) {
		return false
	}
	coded := t.Kind() == reflect.Struct && encodesItself(t)
	return coded || isOpaque(t) || t.Kind() == reflect.Interface || has[interface{ IsZero() bool }](t)
}

// comparer compares values with what a restore makes of them. It accepts the differences that
// "Encoding a snapshot" in docs/machines.md names.
type comparer struct {
	suspects []suspect
	forms    map[reflect.Type]*form
}

// form is what the comparer needs of a type.
type form struct {
	isCoded      bool                  // Its methods or the library decide what is stored of it.
	mayLookEmpty bool                  // The option omitempty can drop a value that is not zero.
	fields       []reflect.StructField // Those with state.
}

// difference is the path to a value that differs, from its own field outwards.
type difference struct{ path []site }

// comparer returns the comparer for the planned types, or nil if they need none.
func (c *checker) comparer() *comparer {
	if !c.compares {
		return nil
	}
	return &comparer{suspects: c.suspects, forms: map[reflect.Type]*form{}}
}

// check returns an error unless a value has come back. Undecoded is the error of its decoding.
func (c *comparer) check(at site, was, is reflect.Value, undecoded error) error {
	if undecoded != nil {
		return errors.Join(undecoded, c.blame(func(s suspect) bool { return s.spreads }))
	}
	var d *difference
	err := at.try(func() error {
		d = c.compare(was, is)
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
func (c *comparer) blame(fits func(suspect) bool) error {
	if i := slices.IndexFunc(c.suspects, fits); i >= 0 {
		return c.suspects[i].at.refusal(c.suspects[i].why, c.suspects[i].remedy)
	}
	return nil
}

func (c *comparer) formOf(t reflect.Type) *form {
	f := c.forms[t]
	if f == nil {
		hasMethods := t.Kind() != reflect.Pointer && (encodesItself(t) || decodesItself(t))
		f = &form{isCoded: hasMethods || isOpaque(t), mayLookEmpty: mayLookEmpty(t)}
		if t.Kind() == reflect.Struct {
			f.fields = writtenFields(t)
		}
		c.forms[t] = f
	}
	return f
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
func (c *comparer) compare(was, is reflect.Value) *difference {
	f := c.formOf(was.Type())
	d := c.compareForms(f, was, is)
	if d != nil && (f.isCoded || f.mayLookEmpty && is.IsZero()) && isEquivalent(was, is) {
		return nil
	}
	return d
}

func (c *comparer) compareForms(f *form, was, is reflect.Value) *difference {
	switch kind := was.Kind(); {
	case kind == reflect.Interface && !was.IsNil() && !is.IsNil() && was.Elem().Type() == is.Elem().Type():
		return c.compare(was.Elem(), is.Elem())
	case kind == reflect.Interface && is.IsNil() && isEmptyCollection(was.Elem()):
		return nil
	case kind == reflect.Interface:
		return differsIf(was.IsNil() != is.IsNil() && encodingOf(was) != encodingOf(is))
	case f.isCoded: // Such a value may be written in several ways, but a lost one is zero.
		return differsIf(was.IsZero() != is.IsZero() && encodingOf(was) != encodingOf(is))
	case kind == reflect.Struct:
		return c.fields(f.fields, was, is)
	case kind == reflect.Pointer && !was.IsNil() && !is.IsNil():
		return c.compare(was.Elem(), is.Elem())
	case kind == reflect.Map:
		return c.entries(was, is)
	case kind == reflect.Slice, kind == reflect.Array:
		return c.elements(was, is)
	case was.CanFloat():
		return differsIf(cmp.Compare(was.Float(), is.Float()) != 0) // NaN equals NaN here.
	default:
		return differsIf(!was.Equal(is))
	}
}

func (c *comparer) fields(fields []reflect.StructField, was, is reflect.Value) *difference {
	for _, f := range fields {
		before, after := was.Field(f.Index[0]), is.Field(f.Index[0])
		if f.Anonymous && before.Kind() == reflect.Pointer && before.IsNil() && !after.IsNil() {
			before = reflect.New(f.Type.Elem()) // A nil pointer may come back as a zero struct.
		}
		if d := c.compare(before, after); d != nil {
			d.path = append(d.path, siteOf(was.Type(), f))
			return d
		}
	}
	return nil
}

func (c *comparer) elements(was, is reflect.Value) *difference {
	if was.Len() != is.Len() {
		return &difference{}
	}
	if was.Kind() == reflect.Slice && was.Type().Elem().Kind() == reflect.Uint8 {
		return differsIf(!bytes.Equal(was.Bytes(), is.Bytes()))
	}
	for i := range was.Len() {
		if d := c.compare(was.Index(i), is.Index(i)); d != nil {
			return d
		}
	}
	return nil
}

func (c *comparer) entries(was, is reflect.Value) *difference {
	if was.Len() != is.Len() {
		return &difference{}
	}
	var encoded map[string][]reflect.Value // A pointer or a time as a key comes back as another key.
	for key, before := range was.Seq2() {
		candidates := []reflect.Value{is.MapIndex(key)}
		if !candidates[0].IsValid() {
			if encoded == nil {
				encoded = byEncodedKey(is)
			}
			candidates = encoded[encodingOf(key)]
		}
		if d := c.compareWithAny(before, candidates); d != nil {
			return d
		}
	}
	return nil
}

// compareWithAny returns nil if one of some values has no difference.
func (c *comparer) compareWithAny(was reflect.Value, candidates []reflect.Value) *difference {
	if len(candidates) == 0 {
		return &difference{}
	}
	d := c.compare(was, candidates[0])
	for i := 1; d != nil && i < len(candidates); i++ {
		d = c.compare(was, candidates[i])
	}
	return d
}

func byEncodedKey(m reflect.Value) map[string][]reflect.Value {
	values := make(map[string][]reflect.Value, m.Len())
	for key, value := range m.Seq2() {
		encoded := encodingOf(key)
		values[encoded] = append(values[encoded], value)
	}
	return values
}

// encodingOf returns the bytes of a value in an image, or as many as can be written.
func encodingOf(v reflect.Value) string {
	o := newOrderly()
	_ = o.value(addressable(v)) // An omitted value may have no encoding, and then differs from all others.
	return o.String()
}
