package imaging

import (
	"encoding"
	"reflect"
	"slices"
	"time"

	"github.com/vmihailenco/msgpack/v5"
)

// This file tells what the values of a type can hold, and whose methods encode them.

// fieldsOf returns some fields of a struct.
type fieldsOf func(reflect.Type) []reflect.StructField

// search reports whether a type fits, or that of some part. Of a struct, it takes the given fields.
func search(t reflect.Type, fields fieldsOf, fits func(reflect.Type) bool) bool {
	seen := map[reflect.Type]bool{} // Types that refer to each other have exponentially many paths.
	var in func(t reflect.Type) bool
	in = func(t reflect.Type) bool {
		if seen[t] {
			return false
		}
		seen[t] = true
		switch {
		case fits(t):
			return true
		case t.Kind() == reflect.Struct:
			inField := func(f reflect.StructField) bool { return in(f.Type) }
			return !isTime(t) && slices.ContainsFunc(fields(t), inField)
		default:
			return isMap(t) && in(t.Key()) || hasElem(t) && in(t.Elem())
		}
	}
	return in(t)
}

func allFields(t reflect.Type) []reflect.StructField { return slices.Collect(t.Fields()) }

// refers reports whether a value of the type can hold a map, a pointer or an interface. A struct with slices
// and its own encoding counts too, because its methods may change them in place, as those of big.Int do.
func refers(t reflect.Type) bool {
	return search(t, allFields, func(part reflect.Type) bool {
		kind := part.Kind()
		return kind == reflect.Map || kind == reflect.Pointer || kind == reflect.Interface ||
			kind == reflect.Struct && !part.Comparable() && encodesItself(part)
	})
}

// mayHoldTime reports whether a value of a type can have a time that RestoreMap can set.
func mayHoldTime(t reflect.Type) bool {
	hidden := func(f reflect.StructField) bool { return !f.IsExported() && !f.Anonymous }
	settable := func(s reflect.Type) []reflect.StructField { return slices.DeleteFunc(allFields(s), hidden) }
	return search(t, settable, func(part reflect.Type) bool {
		return isTime(part) || part.Kind() == reflect.Interface
	})
}

func writtenFields(t reflect.Type) []reflect.StructField {
	written, _ := stateFields(t)
	return written
}

// reaches reports whether a type fits, or that of some part which an image has of its values.
func reaches(t reflect.Type, fits func(reflect.Type) bool) bool {
	return search(t, writtenFields, fits)
}

// holds is reaches for a type that may have interfaces. These can hold each type.
func holds(t reflect.Type, fits func(reflect.Type) bool) bool {
	return reaches(t, func(part reflect.Type) bool { return fits(part) || part.Kind() == reflect.Interface })
}

func isTime(t reflect.Type) bool { return t == reflect.TypeFor[time.Time]() }

// isConstant reports whether a type is a time or an address. Programs replace such values as a whole.
func isConstant(t reflect.Type) bool { return isTime(t) || t.PkgPath() == "net/netip" }

// isFlat reports whether an assignment copies all of a value that can change.
func isFlat(t reflect.Type) bool { return t.Comparable() && !refers(t) || isConstant(t) }

// isShallow reports whether a type is flat, or a slice or map of flat values.
func isShallow(t reflect.Type) bool {
	lists := t.Kind() == reflect.Slice || isMap(t) && isFlat(t.Key())
	return isFlat(t) || lists && isFlat(t.Elem())
}

// isCoded reports whether only a trial shows what the library stores of a type.
func isCoded(t reflect.Type) bool {
	return t.Kind() != reflect.Pointer && encodesItself(t) || isOpaque(t)
}

func isMap(t reflect.Type) bool { return t.Kind() == reflect.Map }

func hasElem(t reflect.Type) bool {
	kind := t.Kind()
	return kind == reflect.Pointer || kind == reflect.Slice || kind == reflect.Array || kind == reflect.Map
}

// encodesItself reports whether an image leaves a type to its methods.
func encodesItself(t reflect.Type) bool { return hasEncoder(t) && !isOneWay(t) }

// hasEncoder reports whether the library leaves a type to its methods.
func hasEncoder(t reflect.Type) bool {
	return t.Kind() == reflect.Interface && t.NumMethod() > 0 || has[msgpack.CustomEncoder](t) ||
		has[msgpack.Marshaler](t) || has[encoding.BinaryMarshaler](t) || has[encoding.TextMarshaler](t)
}

func decodesItself(t reflect.Type) bool {
	return has[msgpack.CustomDecoder](t) || has[msgpack.Unmarshaler](t) ||
		has[encoding.BinaryUnmarshaler](t) || has[encoding.TextUnmarshaler](t)
}

func has[I any](t reflect.Type) bool {
	return t.Implements(reflect.TypeFor[I]()) || reflect.PointerTo(t).Implements(reflect.TypeFor[I]())
}

// spares has addressable values of one type, for the keys or the elements of maps. A map within a map of the
// same type needs another one.
type spares struct {
	of   reflect.Type
	free []reflect.Value
}

func (s *spares) get() reflect.Value {
	if len(s.free) == 0 {
		return reflect.New(s.of).Elem()
	}
	v := s.free[len(s.free)-1]
	s.free = s.free[:len(s.free)-1]
	return v
}

func (s *spares) put(v reflect.Value) { s.free = append(s.free, v) }
