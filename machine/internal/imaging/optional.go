package imaging

import (
	"cmp"
	"reflect"
	"slices"
)

// The option omitempty leaves a field out of an image wherever it is empty. If it is empty everywhere, a
// restore cannot see whether the writer had that field. But it must know: such a field is zero, while one
// that the writer lacked gets its first value. So the image lists its unused fields. The list is a part of
// the first entry's zones, which keeps it out of digests. Its step leads to no field, so a build that does
// not know the list skips it.

// toUnused is the step to the list, whose own steps are the names.
const toUnused = "-"

// use is what the checked values have shown of an optional field.
type use struct {
	name      string
	met, used bool
}

// mayOmit reports whether a field, or its whole struct, has the option omitempty.
func mayOmit(owner reflect.Type, f reflect.StructField) bool {
	options, _ := owner.FieldByName("_msgpack")
	return tagOf(f).HasOption("omitempty") || tagOf(options).HasOption("omitempty")
}

// noteUse adds to the plan of an optional field.
func (c *checker) noteUse(f reflect.StructField, d plan) plan {
	u := &use{name: cmp.Or(tagOf(f).Name, f.Name)}
	c.optional = append(c.optional, u)
	return func(v reflect.Value) {
		c.run(d, v)
		u.met = true
		u.used = u.used || c.err == nil && succeeds(func() bool { return !c.layouts.isEmpty(v) })
	}
}

// unused returns the list for the values that the checker has seen. It has no steps if all fields are used.
func (c *checker) unused() zoned {
	var names []string
	for _, u := range c.optional {
		if u.met && !u.used {
			names = append(names, u.name)
		}
	}
	slices.Sort(names)
	list := zoned{Step: toUnused}
	for _, name := range slices.Compact(names) {
		list.Within = append(list.Within, zoned{Step: name})
	}
	return list
}

// unusedIn returns the names that the zones of an entry list.
func unusedIn(entry zoned) (names []string) {
	for _, part := range entry.Within {
		if part.Step == toUnused {
			for _, name := range part.Within {
				names = append(names, name.Step)
			}
		}
	}
	return names
}

// layouts remembers the layouts of structs. Its other methods repeat the library's rules for omitempty.
type layouts map[reflect.Type]*layout

func (all layouts) of(t reflect.Type) *layout {
	if all[t] == nil {
		all[t] = layoutOf(t)
	}
	return all[t]
}

// countFields returns how many fields of a struct are written.
func (all layouts) countFields(s reflect.Value, l *layout) int {
	n := len(l.written)
	for i := 0; i < len(l.written) && l.hasOptional; i++ {
		if at := &l.written[i]; all.omits(l, at, at.in(s)) {
			n--
		}
	}
	return n
}

func (all layouts) omits(l *layout, at *slot, field reflect.Value) bool {
	return l.hasOptional && (!field.IsValid() || at.optional && all.isEmpty(field))
}

func (all layouts) isEmpty(v reflect.Value) bool {
	kind := v.Kind()
	if kind == reflect.Interface {
		return v.IsNil() || all.isEmpty(v.Elem())
	}
	if v.CanInterface() && v.Type().NumMethod() > 0 {
		if z, is := reflect.TypeAssert[interface{ IsZero() bool }](v); is {
			nilable := kind == reflect.Pointer || kind == reflect.Slice || kind == reflect.Map
			return nilable && v.IsNil() || z.IsZero()
		}
	}
	switch {
	case kind == reflect.Struct:
		return all.countFields(v, all.of(v.Type())) == 0
	case kind == reflect.Array, kind == reflect.Slice, kind == reflect.Map, kind == reflect.String:
		return v.Len() == 0
	case v.CanFloat():
		return v.Float() == 0
	default:
		return (kind <= reflect.Uintptr || kind == reflect.Pointer) && v.IsZero()
	}
}
