package explore

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"math"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"sync"
	"unsafe"

	"github.com/zeebo/xxh3"

	"paxon/process"
)

// Hash is a fingerprint of 128 bits.
type Hash = xxh3.Uint128

// capability marks what a host gives to its parts. It is not part of their state.
type capability interface{ capability() }

// cause is the input in which a part made a request: the outcome may depend on it. It has a fingerprint for
// each naming.
type cause struct{ hashes []Hash }

// encoder writes values of any type in a canonical form. It writes two values alike only if no part can
// tell them apart. Some differences it does not see, and a part must not depend on them; Config.Twins finds
// parts that do:
//
//   - variables that a closure has captured;
//   - whether two pointers point to one value or to two equal ones;
//   - whether an empty slice or map is nil.
//
// A naming renames processes, but only where they appear as a process.ID. Positions in a slice are not
// renamed, so the parts of symmetric processes must use maps instead.
type encoder struct {
	buf []byte
	// as gives the names that processes have in the form, by ID; nil is for their own. It is the
	// naming of a number.
	as     []process.ID
	naming int
	// path is the pointers that lead to what is being written, so that cycles end.
	path []pointer
	// With tangled, written has the pointers whose values are in the form: see Model.Tangled.
	tangled bool
	written []pointer
}

// pointer has a type, because a struct and its first field have one address.
type pointer struct {
	at unsafe.Pointer
	to reflect.Type
}

// fingerprint is the hash of the canonical form of some values.
func (e *encoder) fingerprint(values ...any) Hash {
	e.buf, e.path, e.written = e.buf[:0], e.path[:0], e.written[:0]
	for _, v := range values {
		e.any(v)
	}
	return xxh3.Hash128(e.buf)
}

// any writes a value with its type: messages of two types may have the same fields.
func (e *encoder) any(v any) {
	if v == nil {
		e.word(0)
		return
	}
	e.named(reflect.ValueOf(v))
}

func (e *encoder) named(v reflect.Value) {
	p := shapeOf(v.Type())
	e.word(p.name)
	e.value(v, p)
}

func (e *encoder) word(w uint64) { e.buf = binary.LittleEndian.AppendUint64(e.buf, w) }

func (e *encoder) bytes(b []byte) {
	e.word(uint64(len(b)))
	e.buf = append(e.buf, b...)
}

// value writes v, whose type has the shape p.
func (e *encoder) value(v reflect.Value, p *shape) {
	switch v.Kind() {
	case reflect.Bool:
		if v.Bool() {
			e.buf = append(e.buf, 1)
		} else {
			e.buf = append(e.buf, 0)
		}
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		e.word(uint64(v.Int()))
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64, reflect.Uintptr:
		e.unsigned(v, p)
	case reflect.Float32, reflect.Float64:
		e.word(math.Float64bits(v.Float()))
	case reflect.String:
		e.word(uint64(v.Len()))
		e.buf = append(e.buf, v.String()...)
	case reflect.Slice, reflect.Array:
		e.list(v, p)
	case reflect.Map:
		e.entries(v, p)
	case reflect.Struct:
		e.fields(v, p)
	case reflect.Pointer:
		e.pointer(v, p)
	case reflect.Interface:
		e.dynamic(v)
	case reflect.Func:
		e.function(v)
	default:
		panic(&UnsearchableError{
			fmt.Sprintf("a part holds a %v, whose state is not known", v.Type()),
		})
	}
}

func (e *encoder) unsigned(v reflect.Value, p *shape) {
	w := v.Uint()
	if p.id && w < uint64(len(e.as)) {
		w = uint64(e.as[w])
	}
	e.word(w)
}

func (e *encoder) list(v reflect.Value, p *shape) {
	if p.bytes {
		e.bytes(v.Bytes())
		return
	}
	e.word(uint64(v.Len()))
	for i := range v.Len() {
		e.value(v.Index(i), p.elem)
	}
}

func (e *encoder) entries(v reflect.Value, p *shape) {
	e.word(uint64(v.Len()))
	if v.Len() == 0 {
		return
	}
	start, written := len(e.buf), len(e.written)
	entries := make([][]byte, 0, 8)
	for iter := v.MapRange(); iter.Next(); {
		from := len(e.buf)
		e.value(iter.Key(), p.key)
		e.value(iter.Value(), p.elem)
		entries = append(entries, e.buf[from:])
		e.written = e.written[:written] // No entry may depend on the order.
	}
	slices.SortFunc(entries, bytes.Compare)
	unsorted := len(e.buf)
	for _, entry := range entries {
		e.bytes(entry)
	}
	e.buf = slices.Delete(e.buf, start, unsorted)
}

func (e *encoder) fields(v reflect.Value, p *shape) {
	switch {
	case p.opaque:
		return
	case p.cause:
		if v = v.Field(0); v.Len() == 0 {
			return
		}
		v, p = v.Index(e.naming), p.fields[0].elem
	}
	for i, field := range p.fields {
		e.value(v.Field(i), field)
	}
}

func (e *encoder) pointer(v reflect.Value, p *shape) {
	if v.IsNil() {
		e.word(0)
		return
	}
	this := pointer{v.UnsafePointer(), v.Type()}
	if i := slices.Index(e.path, this); i >= 0 && p.elem.sized {
		e.word(uint64(len(e.path)-i) + 1)
		return
	}
	if e.tangled && p.elem.sized {
		if i := slices.Index(e.written, this); i >= 0 {
			e.word(^uint64(i))
			return
		}
		e.written = append(e.written, this)
	}
	e.word(1)
	if p.opaque {
		return
	}
	e.path = append(e.path, this)
	e.value(v.Elem(), p.elem)
	e.path = e.path[:len(e.path)-1]
}

func (e *encoder) dynamic(v reflect.Value) {
	if v.IsNil() {
		e.word(0)
		return
	}
	e.named(v.Elem())
}

func (e *encoder) function(v reflect.Value) {
	if v.IsNil() {
		e.word(0)
		return
	}
	e.word(functionName(v.Pointer()))
}

// shape is what is known of a type. It leads to the shapes of its parts, so that only a value in an interface
// needs a look-up.
type shape struct {
	name   uint64 // A hash of the type's name.
	opaque bool   // It is a capability, or derived.
	cause  bool   // It is a cause.
	id     bool   // It is process.ID.
	bytes  bool   // It is a slice of bytes.
	sized  bool   // Its values take memory.

	key, elem *shape
	fields    []*shape
}

func typeOfID() reflect.Type { return reflect.TypeFor[process.ID]() }

// shapes and functions hold what was found out about types and functions.
//
//nolint:gochecknoglobals // Caches of what never changes while the program runs.
var shapes, functions sync.Map

func shapeOf(t reflect.Type) *shape {
	if p, ok := shapes.Load(t); ok {
		return p.(*shape) //nolint:forcetypeassert // Nothing else is stored.
	}
	made := map[reflect.Type]*shape{}
	p := newShape(t, made)
	for t, p := range made { // Other goroutines see only whole shapes.
		shapes.Store(t, p)
	}
	return p
}

// newShape adds the shapes of a type and of its parts to made.
func newShape(t reflect.Type, made map[reflect.Type]*shape) *shape {
	if p, ok := made[t]; ok {
		return p
	}
	p := &shape{
		name:   xxh3.HashString(t.PkgPath() + " " + t.String()),
		opaque: t.Implements(reflect.TypeFor[capability]()) && ours(t) || derived(t),
		cause:  t == reflect.TypeFor[cause](),
		id:     t == typeOfID(),
		bytes:  t.Kind() == reflect.Slice && t.Elem().Kind() == reflect.Uint8,
		sized:  t.Size() > 0,
	}
	made[t] = p
	switch t.Kind() {
	case reflect.Map:
		p.key, p.elem = newShape(t.Key(), made), newShape(t.Elem(), made)
	case reflect.Slice, reflect.Array, reflect.Pointer:
		p.elem = newShape(t.Elem(), made)
	case reflect.Struct:
		for field := range t.Fields() {
			p.fields = append(p.fields, newShape(field.Type, made))
		}
	default:
	}
	return p
}

// ours says whether a type is of this package: others are no capabilities for embedding one.
func ours(t reflect.Type) bool {
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return t.PkgPath() == reflect.TypeFor[Host]().PkgPath()
}

// derived says whether a type is a process.Derived.
func derived(t reflect.Type) bool {
	return t.PkgPath() == typeOfID().PkgPath() &&
		strings.HasPrefix(t.Name(), "Derived[")
}

func functionName(pc uintptr) uint64 {
	if name, ok := functions.Load(pc); ok {
		return name.(uint64) //nolint:forcetypeassert // Nothing else is stored.
	}
	name := xxh3.HashString(runtime.FuncForPC(pc).Name())
	functions.Store(pc, name)
	return name
}
