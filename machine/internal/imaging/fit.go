package imaging

import (
	"bytes"
	"cmp"
	"encoding"
	"fmt"
	"math/big"
	"reflect"
	"slices"

	"github.com/vmihailenco/msgpack/v5"
	"github.com/vmihailenco/msgpack/v5/msgpcode"
)

// The library skips a field that it does not know, and cuts a number that is too large. So a restore reads
// each entry a second time, and compares it with the present types. The library still does all decoding.

// recorder keeps the bytes that a decoder takes, while it is on.
type recorder struct {
	source
	on    bool
	taken []byte
}

// begin drops the bytes that it has kept.
func (r *recorder) begin(on bool) {
	r.on = on
	r.taken = r.taken[:0]
}

func (r *recorder) Read(p []byte) (int, error) {
	n, err := r.source.Read(p)
	if r.on {
		r.taken = append(r.taken, p[:n]...)
	}
	return n, err
}

func (r *recorder) ReadByte() (byte, error) {
	b, err := r.source.ReadByte()
	if r.on && err == nil {
		r.taken = append(r.taken, b)
	}
	return b, err
}

func (r *recorder) UnreadByte() error {
	r.taken = r.taken[:max(0, len(r.taken)-1)]
	return r.source.UnreadByte()
}

// fit decodes the keys and values of an image, and collects how they differ from their types.
type fit struct {
	in      recorder
	first   *msgpack.Decoder // It reads in.
	unread  bytes.Reader
	second  *msgpack.Decoder // It reads unread, which has what first has taken.
	types   map[reflect.Type]*storedType
	within  string   // The field that second reads.
	last    string   // The last field that second has begun.
	name    []byte   // The last name of a field.
	unused  []string // The optional fields that the writer had, and that were empty everywhere.
	cut     error    // The first value that does not fit.
	trusted bool     // The writer had the present types, so no entry needs a second look.
	unknown bool     // The second look at some entry has failed, so a value may only seem to be lost.
	inPlace bool     // Second reads the state's own struct, whose maps with entries are tables.
}

func newFit(r source) *fit {
	f := &fit{in: recorder{source: r}, types: map[reflect.Type]*storedType{}}
	f.first = msgpack.NewDecoder(&f.in)
	f.second = msgpack.NewDecoder(&f.unread)
	return f
}

func (f *fit) trust() {
	f.trusted = true
	f.first.Reset(f.in.source)
}

// decode reads a key or a value into a pointer.
func (f *fit) decode(into any, at site) error {
	f.in.begin(!f.trusted && (!isText(at.Type) || f.typeOf(at.Type).parses))
	err := decodeInto(f.first, into)
	if !f.in.on {
		return err
	}
	f.unread.Reset(f.in.taken)
	f.within = at.name
	f.last = at.name
	if !succeeds(func() bool { return f.value(f.typeOf(at.Type)) == nil }) {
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

func (f *fit) typeOf(t reflect.Type) *storedType {
	s := f.types[t]
	if s == nil {
		s = newStoredType(t)
		f.types[t] = s
		if isMap(t) {
			s.key = f.typeOf(t.Key())
		}
		if hasElem(t) {
			s.elem = f.typeOf(t.Elem())
		}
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
	if t.Kind() >= reflect.Uint && t.Kind() <= reflect.Uintptr {
		return (n >= 0 || huge) && !t.OverflowUint(uint64(n))
	}
	if huge { // The library takes it for a negative number, also on the way to a float.
		return false
	}
	switch t.Kind() {
	case reflect.Float32:
		_, accuracy := new(big.Float).SetInt64(n).Float32()
		return accuracy == big.Exact
	case reflect.Float64:
		_, accuracy := new(big.Float).SetInt64(n).Float64()
		return accuracy == big.Exact
	default:
		return !t.OverflowInt(n)
	}
}

// unnamedFields reads a struct with the option as_array. The library has counted its fields.
func (f *fit) unnamedFields(s *storedType) error {
	n, err := f.second.DecodeArrayLen()
	for i := 0; i < min(n, len(s.written)) && err == nil; i++ {
		err = f.field(s.written[i])
	}
	return err
}

func (f *fit) namedFields(s *storedType) error {
	s.named = true
	n, err := f.second.DecodeMapLen()
	for ; n > 0 && err == nil; n-- {
		if err = f.readName(); err != nil {
			return err
		}
		if m := s.read[string(f.name)]; m != nil {
			err = f.field(m)
		} else {
			err = f.fieldless(s, string(f.name))
		}
	}
	return err
}

// readName reads the name of a field, without an allocation.
func (f *fit) readName() error {
	n, err := f.second.DecodeBytesLen()
	if err != nil {
		return err
	}
	n = min(max(n, 0), f.unread.Len())
	f.name = slices.Grow(f.name[:0], n)[:n]
	return f.second.ReadFull(f.name)
}

func (f *fit) field(m *member) error {
	outer, inPlace := f.within, f.inPlace
	f.inPlace = inPlace && m.at.Type.Kind() == reflect.Struct
	f.within = m.at.name
	f.last = m.at.name
	m.found = true
	if m.stored == nil {
		m.stored = f.typeOf(m.at.Type)
	}
	err := f.value(m.stored)
	f.within, f.inPlace = outer, inPlace
	return err
}
