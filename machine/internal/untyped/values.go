package untyped

import (
	"encoding"
	"reflect"
	"slices"
	"sync"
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
		if fits(t) || isMap(t) && in(t.Key()) || hasElem(t) && in(t.Elem()) {
			return true
		}
		inField := func(f reflect.StructField) bool { return in(f.Type) }
		return !isTime(t) && slices.ContainsFunc(fields(t), inField)
	}
	return in(t)
}

// allFields returns none for a type that is no struct.
func allFields(t reflect.Type) []reflect.StructField {
	if t.Kind() != reflect.Struct {
		return nil
	}
	return slices.Collect(t.Fields())
}

func hasField(t reflect.Type, fits func(reflect.StructField) bool) bool {
	return slices.ContainsFunc(allFields(t), fits)
}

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
	return reaches(t, func(p reflect.Type) bool { return isTime(p) || p.Kind() == reflect.Interface })
}

func writtenFields(t reflect.Type) []reflect.StructField {
	written, _ := stateFields(t)
	return written
}

// reaches reports whether a type fits, or that of some part which an image has of its values.
func reaches(t reflect.Type, fits func(reflect.Type) bool) bool {
	return search(t, writtenFields, fits)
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

func isNilable(t reflect.Type) bool {
	return hasElem(t) && t.Kind() != reflect.Array || t.Kind() == reflect.Interface
}

func hasElements(v reflect.Value) bool { return v.Kind() == reflect.Slice || v.Kind() == reflect.Array }

// hasOwnEncoding reports whether methods, or functions registered with the library, decide what is stored.
func hasOwnEncoding(t reflect.Type) bool {
	return encodesItself(t) || decodesItself(t) || isRegistered(t)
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

// traits are what the walks through values ask of a type again and again.
type traits struct {
	isEncoded    bool                  // Its methods or the library decide what is stored of it.
	mayLookEmpty bool                  // The option omitempty can drop a value that is not zero.
	fields       []reflect.StructField // Those with state.
	exactParts   []reflect.StructField
	timed        []slot // The stored fields that may hold a time.
}

var allTraits, allLayouts, allZeros sync.Map //nolint:gochecknoglobals // Types never change.

// remembered computes a fact about a type only once.
func remembered[V any](known *sync.Map, t reflect.Type, compute func(reflect.Type) *V) *V {
	stored, has := known.Load(t)
	if !has {
		stored, _ = known.LoadOrStore(t, compute(t))
	}
	fact, _ := stored.(*V)
	return fact
}

func traitsOf(t reflect.Type) *traits {
	return remembered(&allTraits, t, func(t reflect.Type) *traits {
		timeless := func(s slot) bool { return !mayHoldTime(s.at.Type) }
		return &traits{
			isEncoded: isCoded(t) || t.Kind() != reflect.Pointer && decodesItself(t),
			fields:    writtenFields(t), mayLookEmpty: mayLookEmpty(t), exactParts: exactPartsOf(t),
			timed: slices.DeleteFunc(slices.Clone(layoutOf(t).stored), timeless),
		}
	})
}

// entries walks through maps of one type. It reuses its copies of a key and an element, of which a map within
// such a map needs another pair.
type entries struct {
	pairs [][2]reflect.Value
	depth int
}

// each gives addressable copies of each entry to a function.
func (e *entries) each(m reflect.Value, visit func(key, element reflect.Value)) {
	if t := m.Type(); e.depth == len(e.pairs) {
		e.pairs = append(e.pairs, [2]reflect.Value{reflect.New(t.Key()).Elem(), reflect.New(t.Elem()).Elem()})
	}
	key, element := e.pairs[e.depth][0], e.pairs[e.depth][1]
	e.depth++
	for entry := m.MapRange(); entry.Next(); {
		key.SetIterKey(entry)
		element.SetIterValue(entry)
		visit(key, element)
	}
	e.depth--
}

// replace sets a map to a new one, with the entries as a function has changed them.
func (e *entries) replace(m reflect.Value, change func(key, element reflect.Value)) {
	changed := reflect.MakeMapWithSize(m.Type(), m.Len())
	e.each(m, func(key, element reflect.Value) {
		change(key, element)
		changed.SetMapIndex(key, element)
	})
	m.Set(changed)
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
