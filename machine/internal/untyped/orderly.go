package untyped

import (
	"bytes"
	"cmp"
	"encoding"
	"io"
	"reflect"
	"slices"

	"github.com/vmihailenco/msgpack/v5"
	"github.com/vmihailenco/msgpack/v5/msgpcode"
)

// orderly writes the bytes of the library, but sorts the entries of each map by their bytes. It also keeps
// a pointer from being written as nil, and passes over one-way methods. It makes one function for each type,
// so that a value costs no look at its type.
type orderly struct {
	bytes.Buffer
	e        *msgpack.Encoder
	writers  map[reflect.Type]*writer
	interned map[string]int // The strings that the option intern writes only once.
	entries  [][2]int       // Where the entries of the unfinished maps begin and end in the buffer.
	sorted   []byte
	trip     trip
	digest   bool // The bytes go into a hash.
}

// write appends a value to the buffer of an orderly.
type write func(v reflect.Value) error

// writer writes the values of one type.
type writer struct {
	write write
	plain bool // The library gets the whole value right.
}

func (w *writer) run(v reflect.Value) error { return w.write(v) }

func newOrderly() *orderly {
	o := &orderly{writers: map[reflect.Type]*writer{}, interned: map[string]int{}}
	o.e = msgpack.NewEncoder(nil)
	o.e.ResetDict(&o.Buffer, o.interned)
	o.e.UseCompactInts(true)
	return o
}

func newEncoder(w io.Writer) *msgpack.Encoder {
	e := msgpack.NewEncoder(w)
	e.UseCompactInts(true)
	return e
}

func (o *orderly) value(v reflect.Value) error { return o.writerOf(v.Type()).run(v) }

// writerOf makes the function at the first value, because a type may contain itself.
func (o *orderly) writerOf(t reflect.Type) *writer {
	w := o.writers[t]
	if w == nil {
		w = &writer{plain: !refers(t) && !reaches(t, isOneWay)}
		w.write = func(v reflect.Value) error {
			w.write = o.choose(t, w.plain)
			return w.write(v)
		}
		o.writers[t] = w
	}
	return w
}

func (o *orderly) choose(t reflect.Type, plain bool) write {
	predeclared := t.Name() != "" && t.PkgPath() == ""
	switch coded := encodesItself(t); {
	case coded && t.Kind() == reflect.Pointer:
		return o.unlessNil(func(p reflect.Value) error {
			_, err := o.pointer(p)
			return err
		})
	case coded, plain && !predeclared && t != reflect.TypeFor[[]string]():
		return o.e.EncodeValue
	case isOneWay(t) && hasBytes(t):
		return o.ofOneWayBytes(t)
	default:
		return o.byKind(t)
	}
}

// byKind writes a type as the library would if the type had no methods.
func (o *orderly) byKind(t reflect.Type) write {
	switch kind := t.Kind(); {
	case kind == reflect.Bool:
		return func(v reflect.Value) error { return o.e.EncodeBool(v.Bool()) }
	case kind >= reflect.Int && kind <= reflect.Int64:
		return func(v reflect.Value) error { return o.e.EncodeInt(v.Int()) }
	case kind >= reflect.Uint && kind <= reflect.Uint64:
		return func(v reflect.Value) error { return o.e.EncodeUint(v.Uint()) }
	case kind == reflect.Float32:
		return func(v reflect.Value) error { return o.e.EncodeFloat32(float32(v.Float())) }
	case kind == reflect.Float64:
		return func(v reflect.Value) error { return o.e.EncodeFloat64(v.Float()) }
	case kind == reflect.String:
		return func(v reflect.Value) error { return o.e.EncodeString(v.String()) }
	case hasBytes(t):
		return func(v reflect.Value) error { return o.e.EncodeBytes(addressable(v).Bytes()) }
	case kind == reflect.Array:
		return o.ofList(t)
	case kind == reflect.Slice:
		return o.unlessNil(o.ofList(t))
	case kind == reflect.Map:
		return o.unlessNil(o.ofMap(t))
	case kind == reflect.Struct:
		return o.ofStruct(t)
	case kind == reflect.Pointer:
		element := o.writerOf(t.Elem())
		return o.unlessNil(func(p reflect.Value) error { return o.plainPointer(p, element) })
	case kind == reflect.Interface:
		return o.unlessNil(func(v reflect.Value) error { return o.value(v.Elem()) })
	default:
		return o.e.EncodeValue
	}
}

func (o *orderly) unlessNil(w write) write {
	return func(v reflect.Value) error {
		if v.IsNil() {
			return o.e.EncodeNil()
		}
		return w(v)
	}
}

func (o *orderly) ofList(t reflect.Type) write {
	element := o.writerOf(t.Elem())
	return func(list reflect.Value) error {
		err := o.e.EncodeArrayLen(list.Len())
		for i := 0; i < list.Len() && err == nil; i++ {
			err = element.run(list.Index(i))
		}
		return err
	}
}

func (o *orderly) ofMap(t reflect.Type) write {
	key, element, walk := o.writerOf(t.Key()), o.writerOf(t.Elem()), &entries{}
	return func(m reflect.Value) error {
		err := o.e.EncodeMapLen(m.Len())
		first := len(o.entries)
		walk.each(m, func(k, e reflect.Value) {
			from := o.Len()
			if noKey, noElement := key.run(k), element.run(e); noKey != nil || noElement != nil {
				err = cmp.Or(err, noKey, noElement)
			}
			o.entries = append(o.entries, [2]int{from, o.Len()})
		})
		o.sort(o.entries[first:])
		o.entries = o.entries[:first]
		return err
	}
}

// sort orders the entries with which the buffer ends.
func (o *orderly) sort(entries [][2]int) {
	if len(entries) < 2 {
		return
	}
	all, from := o.Bytes(), entries[0][0]
	slices.SortFunc(entries, func(a, b [2]int) int { return bytes.Compare(all[a[0]:a[1]], all[b[0]:b[1]]) })
	o.sorted = slices.Grow(o.sorted[:0], len(all)-from)
	for _, entry := range entries {
		o.sorted = append(o.sorted, all[entry[0]:entry[1]]...)
	}
	copy(all[from:], o.sorted)
}

// take removes and returns what was written from an offset on.
func (o *orderly) take(from int) string {
	defer o.Truncate(from)
	return string(o.Bytes()[from:])
}

// encoded returns the bytes of a value in an image, or as many as can be written. They have no zones.
func (o *orderly) encoded(v reflect.Value) string {
	_ = o.value(addressable(v)) // The image fails by itself for a value without an encoding, or omits it.
	return o.take(0)
}

func encodingOf(v reflect.Value) string { return newOrderly().encoded(v) }

// entry is that of a map within a value.
type entry struct{ key, value reflect.Value }

// byKey returns the entries of a map by their encoded keys.
func (o *orderly) byKey(m reflect.Value) map[string][]entry {
	all := make(map[string][]entry, m.Len())
	for key, value := range m.Seq2() {
		encoded := o.encoded(key)
		all[encoded] = append(all[encoded], entry{key, value})
	}
	return all
}

// A type may have MarshalText only for logs or JSON, and no method for the way back. The library would write
// such a type by that method, and read it by its kind. So an image also writes it by its kind.

// isOneWay reports whether a type has MarshalText or MarshalBinary, and no decoder.
func isOneWay(t reflect.Type) bool {
	marshals := has[encoding.TextMarshaler](t) || has[encoding.BinaryMarshaler](t)
	knowsLibrary := has[msgpack.CustomEncoder](t) || has[msgpack.Marshaler](t)
	if t.Kind() == reflect.Interface || !marshals || knowsLibrary || decodesItself(t) {
		return false
	}
	// The library writes the result of a method as bytes. Any other form is that of a registered function.
	var zero bytes.Buffer
	succeeds(func() bool { return newEncoder(&zero).EncodeValue(reflect.New(pointedTo(t)).Elem()) == nil })
	code, nothing := zero.ReadByte()
	return nothing != nil || code == msgpcode.Nil || msgpcode.IsBin(code)
}

// hasBytes reports whether the library reads bytes into a type.
func hasBytes(t reflect.Type) bool {
	return isText(t) || t.Kind() == reflect.Array && t.Elem().Kind() == reflect.Uint8
}

// ofOneWayBytes keeps the bytes of the method if they give the value back. A digest keeps them always,
// because all releases hash the method's text of a copy that has gone through the library once. Other bytes
// would stop a replica that compares its digest with theirs during an upgrade.
func (o *orderly) ofOneWayBytes(t reflect.Type) write {
	byKind := o.byKind(t)
	return func(v reflect.Value) error {
		v = addressable(v)
		switch back, err := o.trip.of(site{Type: t}, v); {
		case err != nil:
			return byKind(v)
		case reflect.DeepEqual(v.Interface(), back.Interface()), o.digest && v.IsZero():
			return o.e.EncodeValue(v)
		case o.digest:
			return o.e.EncodeValue(back)
		default:
			return byKind(v)
		}
	}
}
