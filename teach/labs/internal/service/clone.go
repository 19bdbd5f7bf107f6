package service

import (
	"errors"
	"reflect"
)

// deepest bounds the nesting of a learner's value. A deeper one is taken for a cycle.
const deepest = 10_000

// clone makes a deep copy of a value, with its unexported fields. The error names what cannot be copied.
func clone(value any) (any, error) {
	err := detach(reflect.ValueOf(&value).Elem(), 0)
	return value, err
}

// isHost says whether a value is a host, and so no part of a learner's data.
func isHost(v reflect.Value) bool {
	return v.Type() == reflect.TypeFor[*server]() || v.Type() == reflect.TypeFor[*client]()
}

// detach replaces all that an addressable value shares with others by copies.
func detach(v reflect.Value, depth int) error {
	if depth > deepest {
		return errors.New("a cycle")
	}
	if !v.CanSet() { // It is an unexported field.
		v = reflect.NewAt(v.Type(), v.Addr().UnsafePointer()).Elem()
	}
	switch v.Kind() {
	case reflect.Func, reflect.Chan:
		if !v.IsNil() {
			return errors.New("a function or a channel")
		}
	case reflect.Struct:
		return detachEach(v.NumField(), v.Field, depth)
	case reflect.Array:
		return detachEach(v.Len(), v.Index, depth)
	case reflect.Slice:
		if !v.IsNil() {
			fresh := reflect.MakeSlice(v.Type(), 0, v.Len())
			v.Set(reflect.AppendSlice(fresh, v))
		}
		return detachEach(v.Len(), v.Index, depth)
	case reflect.Map:
		return detachMap(v, depth)
	case reflect.Pointer, reflect.Interface:
		return detachTarget(v, depth)
	default:
	}
	return nil
}

func detachEach(count int, element func(int) reflect.Value, depth int) error {
	for n := range count {
		if err := detach(element(n), depth+1); err != nil {
			return err
		}
	}
	return nil
}

func detachMap(v reflect.Value, depth int) error {
	if v.IsNil() {
		return nil
	}
	fresh := reflect.MakeMapWithSize(v.Type(), v.Len())
	for key, element := range v.Seq2() {
		key, err := copyOf(key, depth)
		if err != nil {
			return err
		}
		element, err := copyOf(element, depth)
		if err != nil {
			return err
		}
		fresh.SetMapIndex(key, element)
	}
	v.Set(fresh)
	return nil
}

// detachTarget is detach for a pointer or an interface.
func detachTarget(v reflect.Value, depth int) error {
	if v.IsNil() {
		return nil
	}
	if isHost(v) {
		return errors.New("a host")
	}
	target, err := copyOf(v.Elem(), depth)
	if v.Kind() == reflect.Pointer {
		target = target.Addr()
	}
	v.Set(target)
	return err
}

// copyOf makes an addressable deep copy.
func copyOf(shared reflect.Value, depth int) (reflect.Value, error) {
	own := reflect.New(shared.Type()).Elem()
	own.Set(shared)
	return own, detach(own, depth+1)
}
