package imaging

import (
	"reflect"
	"time"
	"unsafe"
)

// visited has the pointers that a walk through one value has followed. A type with its own encoding may
// decode itself into a cycle.
type visited map[followed]bool

type followed struct {
	t       reflect.Type
	address unsafe.Pointer
}

// forget begins the next value. It keeps a small map, which is quick to clear.
func (s *visited) forget() {
	if len(*s) > 8 {
		*s = nil
	}
	clear(*s)
}

// follow returns what a pointer points to. That is invalid for nil, and for a pointer that it has followed.
func (s *visited) follow(pointer reflect.Value) reflect.Value {
	self := followed{pointer.Type(), pointer.UnsafePointer()}
	if pointer.IsNil() || (*s)[self] {
		return reflect.Value{}
	}
	if *s == nil {
		*s = visited{}
	}
	(*s)[self] = true
	return pointer.Elem()
}

// toUTC moves the times within a decoded value to UTC. The library reads them in the zone of the process, in
// which replicas would print them differently, and find no entry under a time as a key.
func (z *zones) toUTC(v reflect.Value) {
	switch v.Kind() {
	case reflect.Pointer:
		z.toUTC(z.seen.follow(v))
	case reflect.Interface:
		if v.CanSet() && !v.IsNil() {
			v.Set(altered(v.Elem(), z.toUTC))
		}
	case reflect.Map:
		if v.CanSet() && v.Len() > 0 && z.isTimed(v.Type()) {
			moved := reflect.MakeMapWithSize(v.Type(), v.Len())
			for key, value := range v.Seq2() {
				moved.SetMapIndex(altered(key, z.toUTC), altered(value, z.toUTC))
			}
			v.Set(moved)
		}
	case reflect.Slice, reflect.Array:
		if !z.isTimed(v.Type()) {
			return
		}
		for i := range v.Len() {
			z.toUTC(v.Index(i))
		}
	case reflect.Struct:
		if isTime(v.Type()) {
			if v.CanSet() {
				t, _ := reflect.TypeAssert[*time.Time](v.Addr())
				*t = t.UTC()
			}
			return
		}
		for i := range v.NumField() { //nolint:modernize // Fields also describes each field, slowly.
			z.toUTC(v.Field(i))
		}
	default:
	}
}
