package typed

import (
	"errors"
	"fmt"
	"math"
	"reflect"
	"slices"
)

// This file decides which present types take a stored text, number or coded value.

func (d *decoder) setText(s, p *shape, v reflect.Value, text string) {
	switch {
	case p.kind == kindString:
		v.SetString(text)
	case p.kind == kindError:
		v.Set(reflect.ValueOf(errors.New(text)))
	case p.kind == kindSlice && p.elem.kind == kindByte && s.kind == kindString:
		v.SetBytes([]byte(text))
	default:
		d.parse(s, p, v, text)
	}
}

// parse gives a text to any type that reads texts.
func (d *decoder) parse(s, p *shape, v reflect.Value, text string) {
	v.SetZero()
	switch err := byText.decode(v, []byte(text)); {
	case errors.Is(err, errNoMethod):
		d.otherType(s, p)
	case err != nil && text != "": // The error may quote the text, which may be a secret.
		d.misfit("a "+s.String()+" that UnmarshalText rejects", p)
	case err != nil:
		v.SetZero()
	}
}

func (d *decoder) setInt(s, p *shape, v reflect.Value, n int64) {
	switch f := float64(n); {
	case p.kind == kindInt && !v.OverflowInt(n):
		v.SetInt(n)
	case n >= 0 && p.kind != kindInt:
		d.setUint(s, p, v, uint64(n))
	case p.kind == kindFloat && int64(f) == n && isExact(p, f):
		v.SetFloat(f)
	default:
		d.misfit(fmt.Sprintf("the %v %d", s, n), p)
	}
}

func (d *decoder) setUint(s, p *shape, v reflect.Value, n uint64) {
	switch f := float64(n); {
	case v.CanUint() && !v.OverflowUint(n):
		v.SetUint(n)
	case p.kind == kindInt && n <= math.MaxInt64 && !v.OverflowInt(int64(n)):
		v.SetInt(int64(n))
	case p.kind == kindFloat && f < 1<<64 && uint64(f) == n && isExact(p, f):
		v.SetFloat(f)
	default:
		d.misfit(fmt.Sprintf("the %v %d", s, n), p)
	}
}

func (d *decoder) setFloat(s, p *shape, v reflect.Value, f float64) {
	switch {
	case p.kind == kindFloat && isExact(p, f):
		v.SetFloat(f)
	case p.kind != kindFloat && f == math.Trunc(f) && math.Abs(f) < 1<<63:
		d.setInt(s, p, v, int64(f))
	default:
		d.misfit(fmt.Sprintf("the %v %v", s, f), p)
	}
}

// isExact reports whether a type of floats has a number.
func isExact(p *shape, f float64) bool {
	return p.t.Kind() == reflect.Float64 || float64(float32(f)) == f || math.IsNaN(f)
}

// converted reads a value whose type has gained methods, or has become an interface.
func (d *decoder) converted(s, p *shape, v reflect.Value) {
	if p.kind == kindInterface {
		t := heldTypeOf(s, 0)
		if t == nil || t.Kind() == reflect.Interface {
			d.otherType(s, p)
		}
		d.hold(s, shapeOf(t, options{}), p, v)
		return
	}
	switch isNumber := s.kind >= kindInt && s.kind <= kindFloat; {
	case s.kind == kindString && p.elem.kind != kindString:
		d.parse(s, p, v, d.text())
	case p.elem.hidden == nil && (s.kind == p.elem.kind || isNumber):
		d.value(s, p.elem, v)
	default:
		d.otherType(s, p)
	}
}

// coded gives bytes only to the counterpart of the method that has written them. A text may go to any type
// that reads texts. Other bytes need a type that has kept its name or its layout.
func (d *decoder) coded(s, p *shape, v reflect.Value) {
	as := d.below(asBoth + 1)
	v.SetZero()
	if as == asZero {
		return
	}
	same := p.succeeds(s)
	if as == asKind {
		if !same {
			d.otherType(s, p)
		}
		d.value(s.elem, p.plain(), v)
		return
	}
	b, w := d.bytes(), s.way
	if as == asGob {
		w = byGob
	}
	switch {
	case w == byText && as == asZeroText:
		if p.kind == kindString {
			v.SetString(string(b))
		} else if w.decode(v, b) != nil {
			v.SetZero()
		}
	case w == byText && (as == asBytes || same):
		d.setText(s, p, v, string(b))
	case !same:
		d.otherType(s, p)
	default:
		if err := w.decode(v, b); err != nil {
			d.misfit(fmt.Sprintf("a %v (%v)", s, err), p)
		}
	}
	if as == asBoth {
		d.changedFields(s.elem, p.plain(), v)
	}
}

// succeeds reports whether a type can be taken for a stored one with methods, or embeds such a type.
func (s *shape) succeeds(stored *shape) bool {
	if s.kind != kindCoded {
		return s.name == stored.name || layoutOf(s.t) == stored.layout
	}
	embeds := func(f *field) bool { return f.embedded && f.shape.name == stored.name }
	return s.name == stored.name || s.layout == stored.layout || slices.ContainsFunc(s.elem.fields, embeds)
}

// changedFields reads the fields that the methods of a struct have changed.
func (d *decoder) changedFields(s, p *shape, v reflect.Value) {
	takers := d.takersOf(s, p)
	for range d.count() {
		i := d.below(len(s.fields))
		if takers[i] != nil {
			takers[i].of(v).SetZero()
		}
		d.field(s.fields[i], takers[i], p, v)
	}
}
