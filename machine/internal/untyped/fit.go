package untyped

import (
	"bytes"
	"cmp"
	"encoding"
	"fmt"
	"math/bits"
	"reflect"
	"slices"

	"github.com/vmihailenco/msgpack/v5"
	"github.com/vmihailenco/msgpack/v5/msgpcode"
)

// The library skips a field that it does not know, and cuts a number that is too large. So a restore reads
// each entry a second time, and compares it with the present types. The library still does all decoding.

// fit decodes the keys and values of an image, and collects how they differ from their types.
type fit struct {
	source
	direct  *msgpack.Decoder // It reads the source, where no second look is needed.
	in      recorder
	first   *msgpack.Decoder // It reads in.
	unread  bytes.Reader
	second  *msgpack.Decoder // It reads unread, which has what first has taken.
	types   map[reflect.Type]*storedType
	within  string                  // The field that second reads.
	last    string                  // The last field that second has begun.
	name    []byte                  // The last name of a field.
	unused  []string                // The items of the writer's lists of unused fields.
	samples map[storedField]*sample // What the names without a field hold.
	cut     error                   // The first value that does not fit.
	trusted bool                    // The writer had the present types, so no entry needs a second look.
	unknown bool                    // A second look has failed, so it may have misread a name.
}

func newFit(r source) *fit {
	f := &fit{source: r, in: recorder{source: r}, direct: msgpack.NewDecoder(r)}
	f.types = map[reflect.Type]*storedType{}
	f.samples = map[storedField]*sample{}
	f.first = msgpack.NewDecoder(&f.in)
	f.second = msgpack.NewDecoder(&f.unread)
	return f
}

// decode reads a key or a value. Errors call it by the name.
func (f *fit) decode(into reflect.Value, name string) error {
	if f.trusted || isText(into.Type()) && !f.typeOf(into.Type()).parses {
		return decodeInto(f.direct, into.Addr().Interface())
	}
	f.in.taken = f.in.taken[:0]
	err := decodeInto(f.first, into.Addr().Interface())
	f.unread.Reset(f.in.taken)
	if !succeeds(func() bool { return f.field(name, f.typeOf(into.Type())) == nil }) {
		f.unknown = true
	}
	if err != nil {
		return fmt.Errorf("at %s: %w", f.last, err) // Both looks end at the same byte.
	}
	return f.cut
}

// decodeInto turns a panic into an error. The library panics if it finds nil in place of a time, as after a
// change from *time.Time.
func decodeInto(d *msgpack.Decoder, into any) (err error) {
	defer func() {
		if why := recover(); why != nil {
			err = fmt.Errorf("the stored value does not fit its type (%v): keep the earlier type", why)
		}
	}()
	return d.Decode(into)
}

// storedType is a type, with what an image has shown of it.
type storedType struct {
	t         reflect.Type
	coded     bool               // It has its own encoding.
	several   bool               // That encoding may have several values.
	parses    bool               // The library reads it by UnmarshalBinary, although it has UnmarshalText.
	named     bool               // The image has it as a struct, with the names of its fields.
	key, elem *storedType        // Those of its Key and Elem, if it has such.
	met       map[string]*member // The fields that the image has had, by their names there.
}

// member is a field of a struct.
type member struct {
	slot
	stored *storedType
}

func (f *fit) typeOf(t reflect.Type) *storedType {
	if s := f.types[t]; s != nil {
		return s
	}
	s := &storedType{t: t, met: map[string]*member{}}
	f.types[t] = s
	s.several = has[msgpack.CustomDecoder](t) || !decodesItself(t) && !encodesItself(t) && isRegistered(t)
	s.coded = s.several || decodesItself(t)
	s.parses = has[encoding.BinaryUnmarshaler](t) && has[encoding.TextUnmarshaler](t) &&
		!has[msgpack.Unmarshaler](t)
	if isMap(t) {
		s.key = f.typeOf(t.Key())
	}
	if hasElem(t) {
		s.elem = f.typeOf(t.Elem())
	}
	return s
}

// isText reports whether a type is a string or bytes. These have no fields and no numbers.
func isText(t reflect.Type) bool {
	return t.Kind() == reflect.String || t.Kind() == reflect.Slice && t.Elem().Kind() == reflect.Uint8
}

func (f *fit) value(s *storedType) error {
	code, err := f.second.PeekCode()
	if err != nil {
		return err
	}
	t := s.t
	isMap := msgpcode.IsFixedMap(code) || code == msgpcode.Map16 || code == msgpcode.Map32
	isList := msgpcode.IsFixedArray(code) || code == msgpcode.Array16 || code == msgpcode.Array32
	isInteger := msgpcode.IsFixedNum(code) || code >= msgpcode.Uint8 && code <= msgpcode.Int64
	switch kind := t.Kind(); {
	case s.several:
		return f.second.DecodeValue(reflect.New(t).Elem())
	case s.parses && msgpcode.IsString(code):
		return f.text(pointedTo(t))
	case s.coded:
		return f.second.Skip()
	case kind == reflect.Pointer && code != msgpcode.Nil:
		return f.value(s.elem)
	case isInteger && kind >= reflect.Int && kind <= reflect.Float64:
		return f.number(t, code)
	case isMap && kind == reflect.Struct:
		return f.namedFields(s)
	case isMap && kind == reflect.Map:
		return f.repeated(f.second.DecodeMapLen, s.key, s.elem)
	case isList && kind == reflect.Struct:
		return f.unnamedFields(s)
	case isList && (kind == reflect.Slice || kind == reflect.Array):
		return f.repeated(f.second.DecodeArrayLen, s.elem)
	default:
		return f.second.Skip()
	}
}

// repeated reads the entries of a map or the elements of a list, after their number.
func (f *fit) repeated(count func() (int, error), parts ...*storedType) error {
	n, err := count()
	for i := 0; i < n*len(parts) && err == nil; i++ {
		err = f.value(parts[i%len(parts)])
	}
	return err
}

// text checks a stored string for a type that has both UnmarshalBinary and UnmarshalText. The library gives
// it to the first, although it is what the second reads.
func (f *fit) text(t reflect.Type) error {
	raw, err := f.second.DecodeRaw()
	read, parsed := reflect.New(t), reflect.New(t)
	var text []byte
	err = cmp.Or(err, msgpack.Unmarshal(raw, read.Interface()), msgpack.Unmarshal(raw, &text))
	if err != nil {
		return err
	}
	parser, _ := reflect.TypeAssert[encoding.TextUnmarshaler](parsed)
	is := encodingOf(read.Elem())
	if is != string(raw) && (parser.UnmarshalText(text) != nil || is != encodingOf(parsed.Elem())) {
		f.cut = cmp.Or(f.cut, fmt.Errorf("%s is a string, which its type %v would read as another value: "+
			"keep the string, add a field of the new type, and parse the string in Restore", f.within, t))
	}
	return nil
}

// number checks that a stored integer has the same value in a type.
func (f *fit) number(t reflect.Type, code byte) error {
	n, err := f.second.DecodeInt64()
	if err != nil || f.cut != nil {
		return err
	}
	huge := n < 0 && code == msgpcode.Uint64
	if isExact(t, n, huge) {
		return nil
	}
	shown := any(n)
	if huge {
		shown = uint64(n)
	}
	f.cut = fmt.Errorf("%s is %d, which does not fit its type %v: give it the earlier type again, "+
		"or a wider one", f.within, shown, t)
	return nil
}

// isExact reports whether a type of numbers has an integer. A huge one is uint64(n), and exceeds each int64.
func isExact(t reflect.Type, n int64, huge bool) bool {
	size := uint64(max(n, -n))
	digits := bits.Len64(size) - bits.TrailingZeros64(size)
	switch kind := t.Kind(); {
	case kind >= reflect.Uint && kind <= reflect.Uintptr:
		return (n >= 0 || huge) && !t.OverflowUint(uint64(n))
	case huge: // The library takes it for a negative number, also on the way to a float.
		return false
	case kind == reflect.Float32:
		return digits <= 24
	case kind == reflect.Float64:
		return digits <= 53
	default:
		return !t.OverflowInt(n)
	}
}

// unnamedFields reads a struct with the option as_array. The library has counted its fields.
func (f *fit) unnamedFields(s *storedType) error {
	written := layoutOf(s.t).written
	n, err := f.second.DecodeArrayLen()
	for i := 0; i < min(n, len(written)) && err == nil; i++ {
		err = f.field(written[i].at.name, f.typeOf(written[i].at.Type))
	}
	return err
}

func (f *fit) namedFields(s *storedType) error {
	s.named = true
	n, err := f.second.DecodeMapLen()
	for ; n > 0 && err == nil; n-- {
		err = f.namedField(s)
	}
	return err
}

// namedField reads the name of a field without an allocation, and then its value.
func (f *fit) namedField(s *storedType) error {
	n, err := f.second.DecodeBytesLen()
	n = min(max(n, 0), f.unread.Len())
	f.name = slices.Grow(f.name[:0], n)[:n]
	if err = cmp.Or(err, f.second.ReadFull(f.name)); err != nil {
		return err
	}
	m := s.met[string(f.name)]
	if m == nil {
		target, known := layoutOf(s.t).read[string(f.name)]
		if !known {
			return f.fieldless(storedField{s.t, string(f.name)})
		}
		m = &member{target, f.typeOf(target.at.Type)}
		s.met[string(f.name)] = m
	}
	return f.field(m.at.name, m.stored)
}

func (f *fit) field(name string, s *storedType) error {
	outer := f.within
	f.within = name
	f.last = name
	err := f.value(s)
	f.within = outer
	return err
}
