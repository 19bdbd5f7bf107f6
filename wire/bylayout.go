package wire

import (
	"encoding/binary"
	"math"
	"reflect"
)

// A library copies each byte slice. So the links encode and decode a message with byte slices by its layout,
// unless its type is done by hand. A season's own messages need no code for that. The bytes are the same.

// put appends a value of a layout.
func (s *sink) put(l *layout, v reflect.Value) {
	switch l.shape {
	case shapeUint:
		s.uint(v.Uint())
	case shapeInt:
		s.int(v.Int())
	case shapeBool:
		s.bool(v.Bool())
	case shapeString:
		s.text(v.String())
	case shapeBytes:
		s.bytes(v.Bytes())
	case shapeSlice:
		if v.IsNil() {
			s.buf = append(s.buf, formNil)
			return
		}
		s.array(v.Len())
		for i := range v.Len() {
			s.put(l.elem, v.Index(i))
		}
	case shapeStruct:
		s.array(len(l.fields))
		for i, f := range l.fields {
			s.put(f.layout, v.Field(i))
		}
	}
}

func (s *sink) int(v int64) {
	switch {
	case v >= 0:
		s.uint(uint64(v))
	case v >= minFixNeg:
		s.buf = append(s.buf, byte(v))
	case v >= math.MinInt8:
		s.buf = append(s.buf, formInt8, byte(v))
	case v >= math.MinInt16:
		s.buf = binary.BigEndian.AppendUint16(append(s.buf, formInt16), uint16(v))
	case v >= math.MinInt32:
		s.buf = binary.BigEndian.AppendUint32(append(s.buf, formInt32), uint32(v))
	default:
		s.buf = binary.BigEndian.AppendUint64(append(s.buf, formInt64), uint64(v))
	}
}

// get reads a value into v, which is zero. The check of the layout must have accepted the input.
func (s *source) get(l *layout, v reflect.Value) {
	switch l.shape {
	case shapeUint:
		v.SetUint(s.uint())
	case shapeInt:
		n, rest, bad := readInt(s.rest)
		s.take(rest, bad)
		v.SetInt(n)
	case shapeBool:
		v.SetBool(s.bool())
	case shapeString:
		v.SetString(s.text())
	case shapeBytes:
		v.SetBytes(s.bytes())
	case shapeSlice:
		s.getSlice(l, v)
	case shapeStruct:
		s.array(len(l.fields))
		for i, f := range l.fields {
			s.get(f.layout, v.Field(i))
		}
	}
}

func (s *source) getSlice(l *layout, v reflect.Value) {
	if s.rest[0] == formNil {
		s.rest = s.rest[1:]
		return
	}
	n, rest, bad := readArrayHeader(s.rest)
	s.take(rest, bad)
	v.Grow(max(n, 1)) // An empty slice is not nil.
	v.SetLen(n)
	v.SetCap(n)
	for i := range n {
		s.get(l.elem, v.Index(i))
	}
}
