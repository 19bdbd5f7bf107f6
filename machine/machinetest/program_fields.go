package machinetest

import "reflect"

// differingFields names the fields in which two machines of one type differ. It is a hint and no check,
// because a correct machine may have caches.
func differingFields(a, b any) (names []string) {
	var walk func(a, b reflect.Value)
	walk = func(a, b reflect.Value) {
		if a, b = reflect.Indirect(a), reflect.Indirect(b); a.Kind() != reflect.Struct || !sameType(a, b) {
			return
		}
		for i := range a.NumField() {
			if f := a.Type().Field(i); f.Anonymous && f.Type.Kind() == reflect.Struct {
				walk(a.Field(i), b.Field(i))
			} else if !alike(a.Field(i), b.Field(i), fieldDepth) {
				names = append(names, f.Name)
			}
		}
	}
	walk(reflect.ValueOf(a), reflect.ValueOf(b))
	return names
}

// fieldDepth is how deep fields are compared. It ends cycles.
const fieldDepth = 6

func sameType(a, b reflect.Value) bool { return a.IsValid() && b.IsValid() && a.Type() == b.Type() }

// alike is reflect.DeepEqual for unexported fields. It ignores functions and channels, and takes nil for
// empty.
func alike(a, b reflect.Value, depth int) bool {
	if depth == 0 || !sameType(a, b) {
		return depth == 0 || !a.IsValid() && !b.IsValid()
	}
	all := func(n int, part func(v reflect.Value, i int) reflect.Value) bool {
		for i := range n {
			if !alike(part(a, i), part(b, i), depth-1) {
				return false
			}
		}
		return true
	}
	switch a.Kind() {
	case reflect.Func, reflect.Chan, reflect.UnsafePointer:
		return true
	case reflect.Pointer, reflect.Interface:
		return alike(a.Elem(), b.Elem(), depth-1)
	case reflect.Struct:
		return all(a.NumField(), reflect.Value.Field)
	case reflect.Slice, reflect.Array:
		return a.Len() == b.Len() && all(a.Len(), reflect.Value.Index)
	case reflect.Map:
		keys := a.MapKeys()
		return a.Len() == b.Len() &&
			all(len(keys), func(v reflect.Value, i int) reflect.Value { return v.MapIndex(keys[i]) })
	default:
		return a.Equal(b)
	}
}
