package untyped

import (
	"encoding"
	"fmt"
	"reflect"

	"github.com/vmihailenco/msgpack/v5"
)

// The library writes a pointer as its value, and reads nil as a nil pointer. So it loses a pointer whose
// value is written as nil, such as one to an empty regexp or URL. This file writes empty bytes for such a
// pointer if its type reads them, and refuses it otherwise.

// These are values in MessagePack.
const (
	encodedNil = "\xc0"
	emptyBytes = "\xc4\x00"
)

// mayWriteNil reports whether a type is a pointer whose value the library may write as nil.
func mayWriteNil(t reflect.Type) bool {
	if t.Kind() != reflect.Pointer || isTime(t.Elem()) {
		return false
	}
	return isNilable(t.Elem()) || encodesItself(t) || isOpaque(t.Elem())
}

// wroteNil reports whether nil, or nothing, was written from an offset on.
func (o *orderly) wroteNil(from int) bool {
	return o.Len() == from || string(o.Bytes()[from:]) == encodedNil
}

// pointer lets the library write a pointer that is not nil. It reports whether empty bytes stand in for nil.
func (o *orderly) pointer(p reflect.Value) (emptied bool, err error) {
	from := o.Len()
	if err = o.e.EncodeValue(p); err == nil && o.wroteNil(from) {
		o.Truncate(from)
		err = o.e.EncodeValue(asMarshaler(p))
	}
	if err != nil || !o.wroteNil(from) {
		return false, err
	}
	o.Truncate(from)
	_, err = o.WriteString(emptyBytes)
	return true, err
}

// plainPointer writes a pointer without methods for encoding. The checker has refused most that would be nil,
// but it cannot see a function that is registered with the library.
func (o *orderly) plainPointer(p reflect.Value, element *writer) error {
	from := o.Len()
	if err := element.run(p.Elem()); err != nil || !o.wroteNil(from) {
		return err
	}
	if p.Elem().Kind() == reflect.String { // It is empty, and its one-way method has returned nil.
		o.Truncate(from)
		_, err := o.WriteString(emptyBytes)
		return err
	}
	return fmt.Errorf("a %v is written as nil", p.Type())
}

// asMarshaler puts a pointer into the interface that the library prefers, so that the library calls its
// method. Otherwise that call depends, for a pointer to a nil slice or map, on the types written earlier.
func asMarshaler(p reflect.Value) reflect.Value {
	for _, marshaler := range []reflect.Type{
		reflect.TypeFor[msgpack.CustomEncoder](), reflect.TypeFor[msgpack.Marshaler](),
		reflect.TypeFor[encoding.BinaryMarshaler](), reflect.TypeFor[encoding.TextMarshaler](),
	} {
		if p.Type().Implements(marshaler) {
			return p.Convert(marshaler)
		}
	}
	return p
}

// isWrittenAsNil reports whether the library would lose a pointer. The image reports all other failures.
func isWrittenAsNil(p reflect.Value) bool {
	return succeeds(func() bool {
		emptied, _ := newOrderly().pointer(p)
		return emptied
	})
}

// ofFragilePointer copies a pointer for which mayWriteNil holds. A value that is written as nil is zero once
// element has copied it, unless it is an interface.
func (c *copier) ofFragilePointer(at site, element plan) plan {
	return func(p reflect.Value) {
		was := p.Elem()
		copied := altered(was, element)
		if mayBeNil(copied) && (c.lossy || !mayBeNil(was)) && isWrittenAsNil(p) {
			copied = c.fromEmptyBytes(at, p)
		}
		p.Set(copied.Addr())
	}
}

func mayBeNil(v reflect.Value) bool { return v.IsZero() || v.Kind() == reflect.Interface }

func (c *checker) ofPointer(at site) plan {
	element, fragile := c.plan(at.elem()), mayWriteNil(at.Type)
	if element == nil && !fragile {
		return nil
	}
	return func(p reflect.Value) {
		if p.IsNil() {
			return
		}
		c.run(element, p.Elem())
		if fragile && mayBeNil(p.Elem()) && isWrittenAsNil(p) {
			c.fromEmptyBytes(at, p)
			c.changed[at.Type] = true
		}
	}
}

// fromEmptyBytes returns what the type of a pointer makes of empty bytes. It fails the image unless that is
// the pointer's value.
func (p *planner) fromEmptyBytes(at site, pointer reflect.Value) reflect.Value {
	back := reflect.New(at.Type.Elem())
	comesBack := func() bool {
		err := msgpack.Unmarshal([]byte(emptyBytes), back.Interface())
		return err == nil && (isWrittenAsNil(back) || isEquivalent(pointer.Elem(), back.Elem()))
	}
	switch {
	case !encodesItself(at.Type):
		p.fail(at, "a pointer to nil would come back as nil", "let it point to an empty value")
	case !succeeds(comesBack):
		p.fail(at, "its value is written as nil, so the pointer would come back as nil",
			"let its methods write and read that value as some bytes")
	}
	return back.Elem()
}
