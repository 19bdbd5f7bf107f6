package typed

import (
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"time"

	"github.com/vmihailenco/msgpack/v5"
	"github.com/vmihailenco/msgpack/v5/msgpcode"
)

// A restore can only make a type that it knows by a name. So an interface may hold the types of heldTypes,
// and slices and maps of them. The code of such a type is a letter, or "]" and the code of the elements, or
// "{" and the codes of the keys and the values. Nil has the empty code.

// libraryCode is for a value that the program has registered as an extension of MessagePack. Its bytes
// follow.
const libraryCode = "!"

// mostCodeBytes bounds the nesting of such a type.
const mostCodeBytes = 32

// heldTypes have the letters from A on, so their order is stored.
//
//nolint:gochecknoglobals // A constant that Go cannot declare as one.
var heldTypes = []reflect.Type{
	reflect.TypeFor[any](), reflect.TypeFor[bool](), reflect.TypeFor[string](), reflect.TypeFor[float64](),
	reflect.TypeFor[float32](), reflect.TypeFor[int](), reflect.TypeFor[int8](), reflect.TypeFor[int16](),
	reflect.TypeFor[int32](), reflect.TypeFor[int64](), reflect.TypeFor[uint](), reflect.TypeFor[uint8](),
	reflect.TypeFor[uint16](), reflect.TypeFor[uint32](), reflect.TypeFor[uint64](),
	reflect.TypeFor[time.Time](), reflect.TypeFor[time.Duration](), reflect.TypeFor[json.Number](),
	reflect.TypeFor[json.RawMessage](), reflect.TypeFor[struct{}](),
}

// codeOf returns libraryCode for any other type.
func codeOf(t reflect.Type) string {
	code, known := appendCode(make([]byte, 0, 8), t)
	if !known || len(code) > mostCodeBytes {
		return libraryCode
	}
	return string(code)
}

func appendCode(to []byte, t reflect.Type) (code []byte, known bool) {
	switch i := slices.Index(heldTypes, t); {
	case i >= 0:
		return append(to, 'A'+byte(i)), true
	case t.Name() == "" && t.Kind() == reflect.Slice:
		return appendCode(append(to, ']'), t.Elem())
	case t.Name() == "" && t.Kind() == reflect.Map:
		code, known = appendCode(append(to, '{'), t.Key())
		if known {
			return appendCode(code, t.Elem())
		}
	}
	return nil, false
}

// typeOf reads the first code of a text.
func typeOf(code string) (t reflect.Type, rest string) {
	switch {
	case code == "" || len(code) > mostCodeBytes:
	case code[0] == ']':
		t, rest = typeOf(code[1:])
		return reflect.SliceOf(t), rest
	case code[0] == '{':
		key, rest := typeOf(code[1:])
		t, rest = typeOf(rest)
		if key.Comparable() {
			return reflect.MapOf(key, t), rest
		}
	case int(code[0]-'A') < len(heldTypes):
		return heldTypes[code[0]-'A'], code[1:]
	}
	panic(failure{damaged(fmt.Sprintf("the type %.40q in an interface", code))})
}

// held is a type that an interface holds.
type held struct {
	code  string
	shape *shape // It is nil for libraryCode.
}

// helds remembers the types that one walk has met in interfaces.
type helds map[shapeKey]held

// of describes the value in an interface that is not nil.
func (known helds) of(s *shape, v reflect.Value) held {
	key := shapeKey{v.Elem().Type(), s.options}
	h, met := known[key]
	if !met {
		h.code = codeOf(key.t)
		if h.code != libraryCode {
			h.shape = shapeOf(key.t, key.options)
		}
		known[key] = h
	}
	return h
}

// formOfHeld refuses a value in an interface, unless the library brings it back with its type.
func (w *walk) formOfHeld(v reflect.Value) *form {
	t := v.Elem().Type()
	if mayBeExtension(t) {
		if b, back, err := byLibrary.trip(v); err == nil && !back.IsNil() && back.Elem().Type() == t {
			return &form{bytes: b}
		}
	}
	w.refuse(&shape{name: t.String()}, "an interface forgets that type",
		"use a concrete type in place of the interface")
	return nil
}

// mayBeExtension tries the zero of a type. The library would overflow the stack on a value with a cycle, and
// on any struct that embeds itself.
func mayBeExtension(t reflect.Type) bool {
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if embedsItself(t) {
		return false
	}
	b, err := byLibrary.encode(reflect.New(t).Elem())
	return err != nil && has[msgpack.Marshaler](t) || len(b) > 0 && msgpcode.IsExt(b[0])
}

func embedsItself(t reflect.Type, outer ...reflect.Type) bool {
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return slices.Contains(outer, t) || hasField(t, func(f reflect.StructField) bool {
		return f.Anonymous && embedsItself(f.Type, append(outer, t)...)
	})
}

// heldTypeOf returns the type that a stored value gets if its field has become an interface, or nil.
func heldTypeOf(s *shape, depth int) reflect.Type {
	if i := slices.IndexFunc(heldTypes, func(t reflect.Type) bool { return t.String() == s.name }); i >= 0 {
		return heldTypes[i]
	}
	if depth == mostCodeBytes/4 || s.kind != kindSlice && s.kind != kindMap {
		return nil
	}
	elem := heldTypeOf(s.elem, depth+1)
	if elem == nil {
		return nil
	}
	if s.kind == kindSlice {
		return reflect.SliceOf(elem)
	}
	if key := heldTypeOf(s.key, depth+1); key != nil && key.Comparable() {
		return reflect.MapOf(key, elem)
	}
	return nil
}
