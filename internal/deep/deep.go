package deep

import "reflect"

// Copy returns a value that shares no slice, map or data behind a pointer with the original. Nil stays nil.
// The data must have no cycle.
//
// Objects stay shared: functions, unexported fields, pointers to structs without an exported field, and
// values in interfaces. Only if T itself is an interface, such as error, is its value copied.
func Copy[T any](original T) T {
	v := reflect.ValueOf(original)
	if !v.IsValid() {
		return original
	}
	var result T
	reflect.ValueOf(&result).Elem().Set(copied(v))
	return result
}

// copied returns an addressable copy of a value.
func copied(original reflect.Value) reflect.Value {
	v := reflect.New(original.Type()).Elem()
	v.Set(original)
	detach(v)
	return v
}

// detach replaces what an addressable value refers to by copies.
func detach(v reflect.Value) {
	switch v.Kind() {
	case reflect.Struct:
		detachFields(v)
	case reflect.Array:
		detachElements(v)
	case reflect.Slice:
		detachSlice(v)
	case reflect.Map:
		detachMap(v)
	case reflect.Pointer:
		detachPointer(v)
	default:
	}
}

func detachFields(v reflect.Value) {
	for _, field := range v.Fields() {
		if field.CanSet() {
			detach(field)
		}
	}
}

func detachElements(v reflect.Value) {
	for i := range v.Len() {
		detach(v.Index(i))
	}
}

func detachSlice(v reflect.Value) {
	if v.IsNil() {
		return
	}
	elements := reflect.MakeSlice(v.Type(), v.Len(), v.Len())
	reflect.Copy(elements, v)
	detachElements(elements)
	v.Set(elements)
}

func detachMap(v reflect.Value) {
	if v.IsNil() {
		return
	}
	entries := reflect.MakeMapWithSize(v.Type(), v.Len())
	for entry := v.MapRange(); entry.Next(); {
		entries.SetMapIndex(entry.Key(), copied(entry.Value()))
	}
	v.Set(entries)
}

func detachPointer(v reflect.Value) {
	if v.IsNil() || isObject(v.Elem()) {
		return
	}
	v.Set(copied(v.Elem()).Addr())
}

// isObject reports whether an addressable value is a struct that only its methods can change.
func isObject(v reflect.Value) bool {
	if v.Kind() != reflect.Struct {
		return false
	}
	for _, field := range v.Fields() {
		if field.CanSet() {
			return false
		}
	}
	return true
}
