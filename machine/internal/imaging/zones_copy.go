package imaging

import (
	"reflect"
	"time"
)

// An image copies a type with its own encoding by encoding and decoding it. That may lose zones, which the
// image must still find. The original may refer to much that its encoding leaves out, such as its parent. So
// the walk in this file only goes where the copy has something too.

// copyZones gives each time within an addressable copy the zone that it has in the original.
func (z *zones) copyZones(from, to reflect.Value) {
	if from.Kind() == reflect.Interface {
		from = from.Elem()
	}
	if from.Kind() == reflect.Pointer {
		from = from.Elem()
	}
	if !from.IsValid() || !to.IsValid() || !z.isTimed(to.Type()) {
		return
	}
	isSame := from.Type() == to.Type()
	switch kind := to.Kind(); {
	case kind == reflect.Pointer:
		z.copyZones(from, z.seen.follow(to))
	case isSame && kind == reflect.Struct && !isTime(to.Type()):
		z.copyInFields(from, to)
	case !to.CanSet() || !from.CanInterface():
	case isSame && kind == reflect.Struct:
		original, _ := reflect.TypeAssert[time.Time](from)
		t, _ := reflect.TypeAssert[*time.Time](to.Addr())
		*t = t.In(original.Location())
	case kind == reflect.Interface && !to.IsNil():
		to.Set(z.withZonesOf(from, to.Elem()))
	case kind == reflect.Map && from.Kind() == reflect.Map && to.Len() > 0:
		z.copyInEntries(from, to)
	case hasElements(from) && hasElements(to):
		for i := range min(from.Len(), to.Len()) {
			z.copyZones(from.Index(i), to.Index(i))
		}
	}
}

func hasElements(v reflect.Value) bool { return v.Kind() == reflect.Slice || v.Kind() == reflect.Array }

// withZonesOf is copyZones for a value that cannot be set. It returns a copy.
func (z *zones) withZonesOf(from, to reflect.Value) reflect.Value {
	return altered(to, func(moved reflect.Value) { z.copyZones(from, moved) })
}

func (z *zones) copyInFields(from, to reflect.Value) {
	for _, at := range z.structOf(to.Type()).written {
		z.copyZones(at.in(from), at.in(to))
	}
}

func (z *zones) copyInEntries(from, to reflect.Value) {
	originals := make(map[string]keyedValue, from.Len())
	for _, e := range z.sorted(from) {
		originals[e.encoded] = e
	}
	moved := reflect.MakeMapWithSize(to.Type(), to.Len())
	for _, e := range z.sorted(to) {
		original := originals[e.encoded]
		moved.SetMapIndex(z.withZonesOf(original.key, e.key), z.withZonesOf(original.value, e.value))
	}
	to.Set(moved)
}
