package imaging

import (
	"bytes"
	"encoding"
	"reflect"

	"github.com/vmihailenco/msgpack/v5"
	"github.com/vmihailenco/msgpack/v5/msgpcode"
)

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
