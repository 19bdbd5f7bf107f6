package typed

import (
	"bytes"
	"encoding"
	"encoding/gob"
	"errors"
	"fmt"
	"io"
	"math/big"
	"reflect"
	"slices"
	"sync"
	"time"

	"github.com/vmihailenco/msgpack/v5"
	"github.com/vmihailenco/msgpack/v5/msgpcode"
)

// way is a pair of methods by which a type encodes itself. The numbers are stored.
type way uint8

const (
	noWay way = iota
	byMsgpack
	byBinary
	byText
	// byLibrary is for a struct with unexported state and without such a pair. The program may have
	// registered functions for it with the library for MessagePack. Otherwise it can only be stored while it
	// is unset.
	byLibrary
	// byGob is only used for a value of which the type's first way loses something.
	byGob
)

// wayOf chooses the way of a type, from its shape without methods.
func wayOf(plain *shape) way {
	switch t := plain.t; {
	case t == reflect.TypeFor[time.Time](), t.Kind() == reflect.Pointer, t.Kind() == reflect.Interface:
		return noWay
	case (has[msgpack.CustomEncoder](t) || has[msgpack.Marshaler](t)) && decodesMsgpack(t):
		return byMsgpack
	case has[encoding.BinaryMarshaler](t) && has[encoding.BinaryUnmarshaler](t):
		return byBinary
	case has[encoding.TextMarshaler](t) && has[encoding.TextUnmarshaler](t):
		return byText
	case plain.hidden != nil && !plain.exported,
		plain.fields == nil && (plain.hidden != nil || plain.fragile):
		return byLibrary
	default:
		return noWay
	}
}

func decodesMsgpack(t reflect.Type) bool {
	return has[msgpack.CustomDecoder](t) || has[msgpack.Unmarshaler](t)
}

// NeedsMsgpack reports whether a state has a struct that decodes itself from MessagePack without encoding
// itself, and has fields that are not stored. Its method may rebuild those, and this format would not call
// it. The type is that of a pointer to the state.
func NeedsMsgpack(pointer reflect.Type) bool {
	root := rootOf(pointer)
	return root.reaches(func(s *shape) bool { return s != root.elem && s.omits && decodesMsgpack(s.t) })
}

var errNoMethod = errors.New("it lacks the method")

func call[I any](v reflect.Value, method func(I) error) error {
	receiver, is := reflect.TypeAssert[I](v.Addr())
	if !is {
		return errNoMethod
	}
	return guarded(func() { check(method(receiver)) })
}

func marshal[I any](v reflect.Value, method func(I) ([]byte, error)) (b []byte, err error) {
	err = call(v, func(receiver I) (err error) {
		b, err = method(receiver)
		return err
	})
	return bytes.Clone(b), err // A method may return the value's own memory.
}

func unmarshal[I any](v reflect.Value, b []byte, method func(I, []byte) error) error {
	return call(v, func(receiver I) error { return method(receiver, bytes.Clone(b)) })
}

// encode writes an addressable value.
func (w way) encode(v reflect.Value) ([]byte, error) {
	switch w {
	case byBinary:
		return marshal(v, encoding.BinaryMarshaler.MarshalBinary)
	case byText:
		return marshal(v, encoding.TextMarshaler.MarshalText)
	case byGob:
		return marshal(v, gob.GobEncoder.GobEncode)
	default:
		return marshal(v, func(pointer any) ([]byte, error) {
			var b bytes.Buffer
			e := msgpack.NewEncoder(&b).SetSortMapKeys(true)
			e.UseCompactInts(true)
			err := e.Encode(pointer)
			return b.Bytes(), err
		})
	}
}

// decode sets an addressable value that is zero.
func (w way) decode(v reflect.Value, b []byte) error {
	switch w {
	case byBinary:
		return unmarshal(v, b, encoding.BinaryUnmarshaler.UnmarshalBinary)
	case byText:
		return unmarshal(v, b, encoding.TextUnmarshaler.UnmarshalText)
	case byGob:
		return unmarshal(v, b, gob.GobDecoder.GobDecode)
	default:
		return unmarshal(v, b, func(pointer any, b []byte) error { return msgpack.Unmarshal(b, pointer) })
	}
}

// trip encodes a value, and decodes it again.
func (w way) trip(v reflect.Value) (b []byte, back reflect.Value, err error) {
	back = reflect.New(v.Type()).Elem()
	if b, err = w.encode(v); err == nil {
		err = w.decode(back, b)
	}
	return b, back, err
}

// A coded value begins with one of these.
const (
	asZero     = iota
	asBytes    // What the methods have written follows, as a text.
	asZeroText // The same for a zero value. A later build may number the texts of an enum in another way.
	asGob      // What GobEncode has written follows.
	asKind     // The value follows as if its type had no methods.
	asBoth     // The methods' bytes follow, a count of changed fields, and each one's index and value.
)

// form is how a coded value is stored.
type form struct {
	as      uint8
	failed  bool   // The methods cannot write the value, or read it.
	bytes   []byte // Of the type's way.
	gob     []byte
	changed []int
}

// methods has what is known of a coded type. The functions may only be called once all shapes are complete.
type methods struct {
	hasGob bool
	// strict says that the methods cannot have meant to omit an unexported field. They are those of an
	// embedded type, or of a regular expression, whose text lacks the rule of the longest match.
	strict   bool
	visible  func() bool // The value can be stored by its kind.
	timed    func() bool
	storable func() []int // The fields that may be stored beside the bytes.
	doubtful func() []int // The fields for which that depends on the value.
	zero     func() *form
	zeroSum  func() uint64 // See hasher.normal.
}

func newMethods(s *shape) *methods {
	t, m := s.t, &methods{}
	exact := t == reflect.TypeFor[big.Int]() || t == reflect.TypeFor[big.Rat]() // Gob has two forms of these.
	m.hasGob = has[gob.GobEncoder](t) && has[gob.GobDecoder](t) && !exact
	m.strict = t.PkgPath() == "regexp" || slices.ContainsFunc(s.elem.fields, func(f *field) bool {
		embedded := f.shape.t
		if embedded.Kind() == reflect.Pointer {
			embedded = embedded.Elem()
		}
		return f.embedded && (isTime(embedded) || wayOf(&shape{t: embedded}) != noWay)
	})
	m.visible = sync.OnceValue(func() bool {
		return !s.elem.reaches(func(part *shape) bool { return part.omits || part.isPartial() })
	})
	m.timed = sync.OnceValue(func() bool {
		return s.elem.reaches(func(part *shape) bool { return part.kind == kindTime })
	})
	m.storable = sync.OnceValue(func() (indexes []int) {
		for i, f := range s.elem.fields {
			unstorable := func(part *shape) bool { return part.kind == kindUnset || part.isPartial() }
			if !f.shape.reaches(unstorable) {
				indexes = append(indexes, i)
			}
		}
		return indexes
	})
	m.doubtful = sync.OnceValue(func() (indexes []int) {
		mayRefuse := func(part *shape) bool { return part.kind == kindInterface || part.way == byLibrary }
		for i, f := range s.elem.fields {
			// The trial of a field that leads back to the type might never end.
			if f.shape.reaches(mayRefuse) && !slices.Contains(f.shape.reachable(always), s) {
				indexes = append(indexes, i)
			}
		}
		return indexes
	})
	m.zero = sync.OnceValue(func() *form {
		b, back, err := s.way.trip(reflect.New(t).Elem())
		f := &form{as: asZero, failed: err != nil, bytes: b}
		if err == nil && s.way == byText && back.IsZero() {
			f.as = asZeroText
		}
		return f
	})
	m.zeroSum = sync.OnceValue(func() uint64 { return normal(s, m.zero(), false) })
	return m
}

// reaches reports whether a shape fits, or one within it that no methods hide.
func (s *shape) reaches(fits func(*shape) bool) bool {
	return slices.ContainsFunc(s.reachable(func(part *shape) bool { return part.kind != kindCoded }), fits)
}

// isPartial reports whether a type has unexported state beside exported fields, and no methods for it.
func (s *shape) isPartial() bool { return s.way == byLibrary && s.elem.fields != nil }

const exportOrEncode = "export its fields, or add MarshalBinary and UnmarshalBinary; if the type is not " +
	`yours, store its data in a slice or a map, and rebuild it in Restore (see "A heap or an index" in ` +
	"docs/machines.md)"

// formOf tries out the methods on an addressable value.
func (w *walk) formOf(s *shape, v reflect.Value) *form {
	m, plain := s.methods, s.elem
	if s.t == reflect.TypeFor[time.Location]() { // Even time.Local is zero until its first use.
		w.refuse(s, "it would come back empty", "store its name, and load it by time.LoadLocation")
	}
	if v.IsZero() {
		return m.zero()
	}
	b, back, err := s.way.trip(v)
	f := &form{as: asBytes, failed: err != nil, bytes: b}
	switch {
	case m.visible() && (err != nil || plain.kind != kindStruct && !isSame(v, back)):
		f.as = asKind
		return f
	case err != nil:
		w.refuse(s, fmt.Sprintf("it would not come back (%v)", err),
			"let its methods write and read that value")
	case m.hasGob && !m.visible() && f.preferGob(s, v, back):
		return f
	}
	w.checkHidden(s, b, v, back)
	f.changed = s.changed(v, back)
	if f.changed != nil {
		f.as = asBoth
	} else if back.IsZero() {
		return m.zero() // A restored replica must write the same.
	}
	return f
}

// preferGob chooses gob if that tells a value from what has come back, and keeps its exported fields.
func (f *form) preferGob(s *shape, v, back reflect.Value) bool {
	exact, err := byGob.encode(v)
	if lossy, _ := byGob.encode(back); err != nil || bytes.Equal(exact, lossy) {
		return false
	}
	better := reflect.New(s.t).Elem()
	if byGob.decode(better, exact) != nil || s.changed(v, better) != nil {
		return false
	}
	f.as, f.gob = asGob, exact
	return true
}

// changed returns the indexes of the fields that differ in two coded values, and can be stored. Any other
// field, such as a logger or a struct in an interface, is left to the methods.
func (s *shape) changed(v, back reflect.Value) (indexes []int) {
	for _, i := range s.methods.storable() {
		f := s.elem.fields[i]
		if isSame(f.of(v), f.of(back)) {
			continue
		}
		if !slices.Contains(s.methods.doubtful(), i) || canStore(f.shape, f.of(v)) {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

func canStore(s *shape, v reflect.Value) bool {
	return guarded(func() { capturePart(s, v).write(newOutput(io.Discard)) }) == nil
}

// checkHidden refuses a value whose unexported fields are lost, although no method has chosen that.
func (w *walk) checkHidden(s *shape, b []byte, v, back reflect.Value) {
	isSet := func(v reflect.Value) func([]int) bool {
		return func(index []int) bool { return !v.FieldByIndex(index).IsZero() }
	}
	byFields := s.way == byLibrary && len(b) > 0 && (msgpcode.IsFixedMap(b[0]) || b[0] == msgpcode.Map16)
	hidden := s.elem.hidden
	if byFields && (back.IsZero() ||
		slices.ContainsFunc(hidden, isSet(v)) && !slices.ContainsFunc(hidden, isSet(back))) {
		w.refuse(s, "it would come back empty", exportOrEncode)
	}
	for i := 0; s.methods.strict && i < len(hidden); i++ {
		if isSet(v)(hidden[i]) && !isSet(back)(hidden[i]) {
			w.refuse(s, "its methods omit the field "+s.t.FieldByIndex(hidden[i]).Name, exportOrEncode)
		}
	}
}

func isSame(a, b reflect.Value) bool {
	return reflect.DeepEqual(a.Addr().Interface(), b.Addr().Interface())
}
