package typed

import (
	"cmp"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"
	"unsafe"

	"github.com/vmihailenco/tagparser/v2"
)

// kind is how a value is written. The numbers are stored.
type kind uint8

const (
	kindUnset kind = iota // A function, a channel or a complex number, which must be zero.
	kindBool
	kindInt
	kindUint
	kindByte
	kindFloat
	kindString
	kindTime
	kindStruct
	kindArray
	kindSlice
	kindMap
	kindPointer
	kindInterface
	kindError
	kindCoded
	kindLock // A pointer to a lock.
)

// shape describes a type of this build, or one that a snapshot has stored.
type shape struct {
	kind   kind
	name   string // As Go prints it.
	length int    // Of an array.
	fields []*field
	key    *shape
	elem   *shape // For a coded type, it is the same type without its methods.
	way    way    // Of a coded type.
	layout uint64 // Of a coded type: see layoutOf.

	// Only a type of this build has the rest.
	t reflect.Type
	options
	flat       bool     // An assignment copies all that can change.
	lent       bool     // It is a slice of bytes that a loan may cover.
	positional bool     // The struct has the option as_array, so its fields may be renamed.
	givenUp    []string // The names whose stored values the struct drops.
	hidden     [][]int  // The indexes of the unexported fields that hold state.
	omits      bool     // The struct has a field that is neither stored nor a lock.
	fragile    bool     // It has an unexported function, channel or pointer to a lock.
	methods    *methods // Of a coded type.
}

// options are the tags that hold for all that lies within a field.
type options struct{ exported, immutable bool }

// field is a stored field of a struct, or of a struct that it embeds by value.
type field struct {
	name  string
	in    string // The embedded structs on the way to it.
	shape *shape

	site     string // Its name in Go, for errors.
	alias    string
	index    []int
	private  bool // Package reflect would not set it.
	embedded bool
	optional bool // It has the option omitempty.
}

// of returns the field of an addressable struct.
func (f *field) of(v reflect.Value) reflect.Value {
	v = v.FieldByIndex(f.index)
	if f.private {
		return reflect.NewAt(v.Type(), addressOf(v)).Elem()
	}
	return v
}

func addressOf(v reflect.Value) unsafe.Pointer { return unsafe.Pointer(v.UnsafeAddr()) }

type shapeKey struct {
	t reflect.Type
	options
}

//nolint:gochecknoglobals // Types never change.
var (
	finished   sync.Map // The shapes that shapeOf has returned.
	describing sync.Mutex
	described  = map[shapeKey]*shape{}
)

func shapeOf(t reflect.Type, o options) *shape {
	known, _ := finished.Load(shapeKey{t, o})
	s, _ := known.(*shape)
	if s == nil {
		describing.Lock()
		defer describing.Unlock()
		s = describe(t, o)
		finished.Store(shapeKey{t, o}, s)
	}
	return s
}

// describe may return a shape that is not complete yet. That type contains a reference, so it is not flat.
func describe(t reflect.Type, o options) *shape {
	if s := described[shapeKey{t, o}]; s != nil {
		return s
	}
	s := &shape{name: t.String(), t: t, options: o}
	described[shapeKey{t, o}] = s
	plain := *s
	plain.describeKind()
	s.way = wayOf(&plain)
	if s.way == noWay {
		*s = plain
		return s
	}
	s.kind, s.elem, s.layout, s.flat = kindCoded, &plain, layoutOf(t), isFlat(t)
	s.methods = newMethods(s)
	return s
}

func (s *shape) describeKind() {
	t, zero := s.t, reflect.Zero(s.t)
	s.flat = true
	switch k := t.Kind(); {
	case k == reflect.Bool:
		s.kind = kindBool
	case k == reflect.Uint8:
		s.kind = kindByte
	case zero.CanInt():
		s.kind = kindInt
	case zero.CanUint():
		s.kind = kindUint
	case zero.CanFloat():
		s.kind = kindFloat
	case k == reflect.String:
		s.kind = kindString
	case isTime(t):
		s.kind = kindTime
	case k == reflect.Struct:
		s.kind = kindStruct
		s.addFields(t, nil, "", s.options)
	case k == reflect.Array:
		s.kind, s.length, s.elem = kindArray, t.Len(), describe(t.Elem(), s.options)
		s.flat = s.elem.flat
	case k == reflect.Pointer && isLock(t.Elem()):
		s.kind = kindLock
	default:
		s.describeReference()
	}
}

func (s *shape) describeReference() {
	switch t := s.t; t.Kind() {
	case reflect.Slice:
		s.kind, s.elem = kindSlice, describe(t.Elem(), s.options)
		s.lent = t == reflect.TypeFor[[]byte]() || t == reflect.TypeFor[json.RawMessage]()
	case reflect.Map:
		s.kind, s.key, s.elem = kindMap, describe(t.Key(), s.options), describe(t.Elem(), s.options)
	case reflect.Pointer:
		s.immutable = s.immutable || neverChanges(t.Elem())
		s.kind, s.elem = kindPointer, describe(t.Elem(), s.options)
	case reflect.Interface:
		s.kind = kindInterface
		if t == reflect.TypeFor[error]() {
			s.kind = kindError
		}
	default:
		return
	}
	s.flat = false
}

// addFields adds the fields of the struct, or of one that it embeds by value.
func (s *shape) addFields(t reflect.Type, path []int, in string, outer options) {
	omitsEmpty := false
	for f := range t.Fields() {
		tag, index := tagOf(f), slices.Concat(path, f.Index)
		o := options{
			outer.exported || tag.HasOption("exported"), outer.immutable || tag.HasOption("immutable"),
		}
		private := !f.IsExported()
		switch {
		case f.Name == "_msgpack" && path == nil:
			omitsEmpty = tag.HasOption("omitempty")
			s.positional = tag.HasOption("as_array") || tag.HasOption("asArray")
		case tag.Name == "-":
			s.givenUp, s.omits = append(s.givenUp, f.Name), true
		case f.Name == "_":
			s.givenUp = append(s.givenUp, tag.Name)
		case isLock(f.Type):
		case flattens(f, o):
			s.addFields(f.Type, index, in+f.Name+".", o)
		case private && !storesPrivate(t, f):
			s.omit(t, f, index)
		default:
			stored := &field{
				name: cmp.Or(tag.Name, f.Name), in: in, shape: describe(f.Type, o),
				site: t.String() + "." + f.Name, alias: tag.Options["alias"], index: index, private: private,
				embedded: f.Anonymous, optional: omitsEmpty || tag.HasOption("omitempty"),
			}
			s.fields, s.flat = append(s.fields, stored), s.flat && stored.shape.flat
		}
	}
}

// omit notes an unexported field. A message of protobuf has some that hold no data.
func (s *shape) omit(owner reflect.Type, f reflect.StructField, index []int) {
	holdsData := f.Name == "extensionFields" || strings.HasPrefix(f.Name, "xxx_")
	switch {
	case f.Type.Size() == 0, isMessage(owner) && !holdsData:
		return
	case holdsState(f.Type):
		s.hidden = append(s.hidden, index)
	default:
		s.fragile = true
	}
	s.omits = true
}

// flattens reports whether the fields of an embedded struct are stored as those of the outer one.
func flattens(f reflect.StructField, o options) bool {
	if !f.Anonymous || f.Type.Kind() != reflect.Struct || isTime(f.Type) || tagOf(f).HasOption("noinline") {
		return false
	}
	inner := shape{t: f.Type, options: o}
	inner.describeKind()
	w := wayOf(&inner)
	return w == noWay || w == byLibrary && !f.IsExported()
}

// unknownFields has the bytes of a protobuf message that its build does not know.
const unknownFields = "unknownFields"

// storesPrivate reports whether an unexported field is stored all the same.
func storesPrivate(owner reflect.Type, f reflect.StructField) bool {
	if !f.Anonymous {
		return f.Name == unknownFields && isMessage(owner)
	}
	return f.Type.Kind() != reflect.Interface
}

// holdsState reports whether a type has more than locks, functions and channels.
func holdsState(t reflect.Type) bool {
	switch k := t.Kind(); {
	case t.Size() == 0, isLock(t), k == reflect.Func, k == reflect.Chan:
		return false
	case k == reflect.Pointer:
		return !isLock(t.Elem())
	case k == reflect.Struct:
		return hasField(t, func(f reflect.StructField) bool { return holdsState(f.Type) })
	default:
		return true
	}
}

// isFlat reports whether an assignment copies all of a value that can change, with its unexported fields.
func isFlat(t reflect.Type) bool {
	switch k := t.Kind(); {
	case isTime(t), t.PkgPath() == "net/netip", k == reflect.String, k <= reflect.Complex128:
		return true
	case k == reflect.Array:
		return isFlat(t.Elem())
	default:
		refers := func(f reflect.StructField) bool { return !isFlat(f.Type) }
		return k == reflect.Struct && !hasField(t, refers)
	}
}

// layoutOf hashes the kinds within a type, with its unexported fields and without any names.
func layoutOf(t reflect.Type, outer ...reflect.Type) uint64 {
	const deepest = 6 // Types that refer to each other have exponentially many paths.
	sum := mix(0, uint64(t.Kind()))
	if len(outer) == deepest || slices.Contains(outer, t) || isTime(t) {
		return sum
	}
	outer = append(outer, t)
	switch t.Kind() {
	case reflect.Struct:
		for f := range t.Fields() {
			sum = mix(sum, layoutOf(f.Type, outer...))
		}
	case reflect.Array:
		sum = mix(mix(sum, uint64(t.Len())), layoutOf(t.Elem(), outer...))
	case reflect.Map:
		sum = mix(mix(sum, layoutOf(t.Key(), outer...)), layoutOf(t.Elem(), outer...))
	case reflect.Slice, reflect.Pointer:
		sum = mix(sum, layoutOf(t.Elem(), outer...))
	default:
	}
	return sum
}

func tagOf(f reflect.StructField) *tagparser.Tag { return tagparser.Parse(f.Tag.Get("msgpack")) }

func hasField(t reflect.Type, fits func(reflect.StructField) bool) bool {
	return t.Kind() == reflect.Struct && slices.ContainsFunc(slices.Collect(t.Fields()), fits)
}

// has reports whether a pointer to a type has some methods.
func has[I any](t reflect.Type) bool { return reflect.PointerTo(t).Implements(reflect.TypeFor[I]()) }

// isTime also holds for a type that is defined as a time.Time.
func isTime(t reflect.Type) bool {
	return t.Kind() == reflect.Struct && t.ConvertibleTo(reflect.TypeFor[time.Time]())
}

func isLock(t reflect.Type) bool { return t.PkgPath() == "sync" && t.Name() != "Map" }

// isMessage reports whether a type is a message of protobuf. A struct that embeds a message is none.
func isMessage(t reflect.Type) bool {
	type message interface{ ProtoMessage() }
	embeds := func(f reflect.StructField) bool {
		return f.Anonymous && (has[message](f.Type) || f.Type.Implements(reflect.TypeFor[message]()))
	}
	return has[message](t) && !hasField(t, embeds)
}

// neverChanges reports whether a type is a struct with the option immutable on a blank field.
func neverChanges(t reflect.Type) bool {
	return hasField(t, func(f reflect.StructField) bool {
		return f.Name == "_" && tagOf(f).HasOption("immutable")
	})
}

// parts returns the shapes that lie directly within a shape.
func (s *shape) parts() []*shape {
	all := slices.DeleteFunc([]*shape{s.key, s.elem}, func(part *shape) bool { return part == nil })
	for _, f := range s.fields {
		all = append(all, f.shape)
	}
	return all
}

// reachable returns a shape and all shapes within it. It looks only into those that pass a test.
func (s *shape) reachable(enters func(*shape) bool) []*shape {
	all, met := []*shape{s}, map[*shape]bool{s: true}
	for i := 0; i < len(all); i++ {
		if !enters(all[i]) {
			continue
		}
		for _, part := range all[i].parts() {
			if !met[part] {
				all, met[part] = append(all, part), true
			}
		}
	}
	return all
}

func always(*shape) bool { return true }

// plain returns the shape of the type without its methods.
func (s *shape) plain() *shape {
	if s.kind == kindCoded {
		return s.elem
	}
	return s
}

// String implements fmt.Stringer.
func (s *shape) String() string { return fmt.Sprintf("%.200s", s.name) }
