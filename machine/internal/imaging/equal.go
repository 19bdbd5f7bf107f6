package imaging

import "reflect"

// A value may come back in another form that means the same, as 0 for a decimal of 0.00. Only its type knows
// that. This file asks the type's method Equal.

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
	if equal == nil || t.Kind() != reflect.Struct {
		return equal != nil
	}
	for f := range t.Fields() {
		if f.Anonymous && equalOf(pointedTo(f.Type)) == equal {
			return false
		}
	}
	return true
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

// succeeds returns the result of a test that calls a type's methods, or false if one of them panics.
func succeeds(test func() bool) bool {
	defer func() { _ = recover() }()
	return test()
}

// altered returns a shallow copy of a value that cannot be set, after a change.
func altered(v reflect.Value, change plan) reflect.Value {
	copied := addressable(v)
	if change != nil {
		change(copied)
	}
	return copied
}

// addressable returns a shallow copy of a value, which has the methods of the pointer.
func addressable(v reflect.Value) reflect.Value {
	copied := reflect.New(v.Type()).Elem()
	copied.Set(v)
	return copied
}
