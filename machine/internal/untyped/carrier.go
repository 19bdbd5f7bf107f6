package untyped

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"io"
	"reflect"
	"slices"

	"github.com/vmihailenco/msgpack/v5"
	"github.com/vmihailenco/msgpack/v5/msgpcode"
)

// The notes of a MapImage travel in extra entries, the carriers, which come first. A carrier decodes like any
// entry, and has the key of a real one. These bytes must stay as they are, because replicas of different
// builds compare them: in a Byzantine variant, and in a digest that is taken behind a buffer.
//
// The first extension of MessagePack within the value of a carrier is a piece of the notes. It stands in a
// field that no struct has, or in place of a time. A type with its own encoding has no such place.
const (
	timeExtension = -1
	timeBytes     = 12 // The library takes any such bytes for a time.
	listOfOne     = 0x91
	mapOfOne      = 0x81
)

// carrier is the form of a value around a piece.
type carrier struct {
	before, after string
	size          int // Of a piece, at most. It is 0 if a type has no place for one.
}

// carrierOf returns a form that the library decodes as a type, and that gives its piece back.
func carrierOf(t reflect.Type) (c carrier) {
	works := succeeds(func() bool {
		c = placeIn(t, 0)
		sample := bytes.Repeat([]byte{1}, timeBytes)
		value := c.around(sample)
		back, _ := pieceOf(value) // After an error, it differs from the sample.
		into := reflect.New(t).Interface()
		return c.size > 0 && bytes.Equal(back, sample) && msgpack.Unmarshal(value, into) == nil
	})
	if !works {
		return carrier{}
	}
	return c
}

func placeIn(t reflect.Type, depth int) (c carrier) {
	switch kind := t.Kind(); {
	case isTime(pointedTo(t)), kind == reflect.Interface && t.NumMethod() == 0:
		c.size = timeBytes
	case depth > cycleDepth, hasOwnEncoding(pointedTo(t)):
	case kind == reflect.Struct:
		c.before = string([]byte{mapOfOne, msgpcode.FixedStrLow})
		c.size = pieceBytes
	case kind == reflect.Pointer:
		c = placeIn(t.Elem(), depth+1)
	case kind == reflect.Slice, kind == reflect.Array:
		c = placeIn(t.Elem(), depth+1)
		c.before = string([]byte{listOfOne}) + c.before
	case kind == reflect.Map:
		if c = placeIn(t.Key(), depth+1); c.size > 0 {
			c.after += encodingOf(reflect.Zero(t.Elem()))
		} else {
			c = placeIn(t.Elem(), depth+1)
			c.before = encodingOf(reflect.Zero(t.Key())) + c.before
		}
		c.before = string([]byte{mapOfOne}) + c.before
	}
	return c
}

// around returns the value of a carrier. It pads a short piece.
func (c carrier) around(piece []byte) []byte {
	padding := make([]byte, max(0, timeBytes-len(piece)))
	value := bytes.NewBufferString(c.before)
	_ = newEncoder(value).EncodeExtHeader(timeExtension, len(piece)+len(padding)) // A buffer never fails.
	return slices.Concat(value.Bytes(), piece, padding, []byte(c.after))
}

// shortest returns the key for the carriers, which all repeat it. Order is that of the image.
func shortest(keys reflect.Value, order []int) reflect.Value {
	if keys.Type().Elem().Kind() != reflect.String {
		return keys.Index(order[len(order)-1]) // NaN would come first.
	}
	return keys.Index(slices.MinFunc(order, func(a, b int) int {
		return keys.Index(a).Len() - keys.Index(b).Len()
	}))
}

// readCarriers returns the notes, and how many real entries follow.
func readCarriers(r source, key reflect.Type, entries int) (notes []byte, left int, err error) {
	d := msgpack.NewDecoder(r)
	for left = entries - 1; left >= 0; left-- {
		var value msgpack.RawMessage
		if err := cmp.Or(decodeInto(d, reflect.New(key).Interface()), d.Decode(&value)); err != nil {
			return nil, 0, err
		}
		piece, err := pieceOf(value)
		if notes = append(notes, piece...); err != nil || len(notes) < lengthBytes {
			return nil, 0, cmp.Or(err, io.ErrUnexpectedEOF)
		}
		if n := binary.BigEndian.Uint64(notes); n <= uint64(len(notes)-lengthBytes) {
			return notes[lengthBytes:][:n], left, nil
		}
	}
	return nil, 0, io.ErrUnexpectedEOF
}

func pieceOf(value []byte) ([]byte, error) {
	unread := bytes.NewReader(value)
	d := msgpack.NewDecoder(unread)
	for {
		code, err := d.PeekCode()
		switch {
		case err != nil:
		case msgpcode.IsExt(code):
			_, n, err := d.DecodeExtHeader()
			if err != nil {
				return nil, err
			}
			return io.ReadAll(io.LimitReader(unread, int64(n)))
		case code == listOfOne, code == mapOfOne:
			_, err = unread.ReadByte()
		default:
			err = d.Skip()
		}
		if err != nil {
			return nil, err
		}
	}
}
