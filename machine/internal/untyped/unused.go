package untyped

import (
	"cmp"
	"reflect"
	"slices"
)

// The entries hide two facts about a field that no value uses, so the note of the first entry lists such
// fields:
//
//   - The option omitempty leaves the field out. It is zero after a restore, while a field that the writer
//     lacked gets its first value. The list has its name.
//   - The field's type writes a zero that looks like a value, as slog.Level and [1]int do. An earlier
//     build may drop that zero. The list has the name, and then those bytes.
//
// Any further note would change the bytes of states that earlier releases have written without it. Replicas
// compare these bytes during an upgrade: in a Byzantine variant, and in a digest that is taken behind a
// buffer. For the same reason, each site of a struct has its own uses.

// toUnused is the step to the list, whose own steps are its items.
const toUnused = "-"

// use is what the checked values have shown of a field.
type use struct {
	item      string
	met, used bool
}

// noteUse adds to the plan of a field that the list may need.
func (c *checker) noteUse(owner reflect.Type, f reflect.StructField, d plan) plan {
	u, isUnused := &use{item: cmp.Or(tagOf(f).Name, f.Name)}, isEmpty
	options, _ := owner.FieldByName("_msgpack")
	if !tagOf(f).HasOption("omitempty") && !tagOf(options).HasOption("omitempty") {
		zero := remembered(&allZeros, f.Type, misleadingZero)
		if zero == nil {
			return d
		}
		u.item += zero.read
		isUnused = func(v reflect.Value) bool { return v.IsZero() || encodingOf(v) == zero.written }
	}
	c.uses = append(c.uses, u)
	return func(v reflect.Value) {
		c.run(d, v)
		u.met = true
		u.used = u.used || c.err == nil && succeeds(func() bool { return !isUnused(v) })
	}
}

// zeroBytes are a zero as it is written, and as a restore encodes it again after reading it without its type.
type zeroBytes struct{ written, read string }

// misleadingZero returns the bytes of a type's zero if they look like a value, and otherwise nil.
func misleadingZero(t reflect.Type) (zero *zeroBytes) {
	inner := t
	for inner.Kind() == reflect.Array && inner.Len() != 1 && !encodesItself(inner) {
		inner = inner.Elem()
	}
	mayMislead := encodesItself(inner) || inner.Kind() == reflect.Array // [1]int{} looks like []int{0}.
	misleads := func() bool {
		zero = &zeroBytes{written: encodingOf(reflect.Zero(t))}
		value, decodes := decoded([]byte(zero.written))
		zero.read = encodingOf(reflect.ValueOf(&value).Elem())
		return decodes && !(guess{}).isZero("", value)
	}
	if !mayMislead || !succeeds(misleads) {
		return nil
	}
	return zero
}

// unused returns the list for the values that the checker has seen.
func (c *checker) unused() note {
	var items []note
	for _, u := range c.uses {
		if u.met && !u.used {
			items = append(items, note{Step: u.item})
		}
	}
	slices.SortFunc(items, func(a, b note) int { return cmp.Compare(a.Step, b.Step) })
	return note{Within: slices.CompactFunc(items, isSameNote)}
}

// unusedIn returns the items that the note of an entry lists.
func unusedIn(first note) (items []string) {
	for _, part := range first.Within {
		if part.Step == toUnused {
			for _, item := range part.Within {
				items = append(items, item.Step)
			}
		}
	}
	return items
}
