package strict

import (
	"reflect"

	"paxon/process"
	"paxon/register"
)

// Copy returns a record or message as a codec would: it shares no slice with the original, and no slice has
// spare capacity. Nil stays nil, and empty stays empty.
//
// A register.Value or process.Signature stays shared, because it never changes. So does all that package wire
// refuses, such as a map or an unexported field.
func Copy(original any) any {
	if _, plain := original.(register.Copy); plain {
		return original
	}
	v := reflect.ValueOf(original)
	if !hasSlice(v) {
		return original
	}
	copied := reflect.New(v.Type()).Elem()
	copied.Set(v)
	detach(copied)
	return copied.Interface()
}

// hasSlice reports whether a value is, or has, a slice that may change.
func hasSlice(v reflect.Value) bool {
	if v.Kind() != reflect.Struct {
		return isMutableSlice(v)
	}
	for i := range v.NumField() { //nolint:modernize // Fields would also describe each field.
		if hasSlice(v.Field(i)) {
			return true
		}
	}
	return false
}

func isMutableSlice(v reflect.Value) bool {
	if v.Kind() != reflect.Slice || v.IsNil() {
		return false
	}
	t := v.Type()
	return t != reflect.TypeFor[register.Value]() && t != reflect.TypeFor[process.Signature]()
}

// detach replaces the slices of an addressable value by copies.
func detach(v reflect.Value) {
	switch {
	case !v.CanSet():
	case v.Kind() == reflect.Struct:
		for i := range v.NumField() { //nolint:modernize // As above.
			detach(v.Field(i))
		}
	case isMutableSlice(v):
		detachSlice(v)
	}
}

func detachSlice(v reflect.Value) {
	elements := reflect.MakeSlice(v.Type(), v.Len(), v.Len())
	reflect.Copy(elements, v)
	v.Set(elements)
	if kind := v.Type().Elem().Kind(); kind == reflect.Struct || kind == reflect.Slice {
		for i := range v.Len() {
			detach(v.Index(i))
		}
	}
}
