package wire

import (
	"fmt"
	"reflect"
)

// KindError says that a kind of codec does not exist.
type KindError struct {
	Kind Kind
}

// Error names that kind, and those that exist.
func (e *KindError) Error() string {
	return fmt.Sprintf("wire: no codec %q: choose %q or %q", string(e.Kind), Vmihailenco, Hashicorp)
}

// TypeError says that New was given a type that cannot be encoded.
type TypeError struct {
	// Type is the type and the path to the field, such as "tob.Update.Batches".
	Type string
	// Reason says what was found there, and what is possible.
	Reason string
}

// Error names the type, the field and the reason.
func (e *TypeError) Error() string {
	return fmt.Sprintf("wire: cannot encode %s: %s", e.Type, e.Reason)
}

// UnknownTypeError says that a value cannot be encoded, because its type was not given to New.
type UnknownTypeError struct {
	// Type is the value's type, nil for a nil value.
	Type reflect.Type
}

// Error names the type and what to do.
func (e *UnknownTypeError) Error() string {
	return fmt.Sprintf("wire: %v is not among the types of this codec: "+
		"add it to the list given to New", e.Type)
}

// EncodeError says that the library has failed to encode a value of a known type.
type EncodeError struct {
	Type reflect.Type
	Err  error
}

// Error names the type and gives the library's reason.
func (e *EncodeError) Error() string {
	return fmt.Sprintf("wire: encode %v: %v", e.Type, e.Err)
}

// Unwrap returns the library's reason.
func (e *EncodeError) Unwrap() error { return e.Err }

// DecodeError says that an input is not the encoding of a value of this codec.
type DecodeError struct {
	// What names the value or field with the mistake, such as "register.Write.Round.Number".
	What string
	// Offset is where it begins, in bytes from the beginning of the input.
	Offset int
	// Came is what was found there, and Expected what should have been there.
	Came, Expected string
	// Later says that the tag is that of an added type which the codec lacks. A later build may have it.
	Later bool
}

// Error says where the mistake is, what was expected, and what the cause may be.
func (e *DecodeError) Error() string {
	return fmt.Sprintf(
		"wire: %s at byte %d: %s, expected %s: the bytes are damaged or come from an incompatible build",
		e.What, e.Offset, e.Came, e.Expected)
}
