package pieces

import (
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
)

// Short is the size up to which a message is one piece.
const Short = 2 << 10

// Sink gets the pieces of an encoding, in their order.
type Sink struct {
	// Bytes gets tags, lengths and short fields. They are valid only during the call.
	Bytes func(b []byte)
	// Message gets a short message, for Append.
	Message func(m proto.Message, size int)
	// Value gets a long field of bytes. It is the message's own slice.
	Value func(b []byte)
}

// Append encodes a message that a Sink has got.
func Append(b []byte, m proto.Message) []byte {
	b, err := proto.MarshalOptions{Deterministic: true, UseCachedSize: true}.MarshalAppend(b, m)
	if err != nil {
		panic(err) // Only a string that is no UTF-8 fails, and all strings come from decoded messages.
	}
	return b
}

// Split hands the encoding of a message to a sink. The message must have no map, and declare its fields in
// the order of their numbers, as etcd's responses do. The pieces then make up the bytes of proto.Marshal.
func Split(m proto.Message, to Sink) {
	s := splitter{Sink: to}
	s.message(m.ProtoReflect(), proto.Size(m)) // It also caches the sizes of the parts.
}

type splitter struct {
	Sink
	scratch []byte
}

func (s *splitter) message(m protoreflect.Message, size int) {
	if size <= Short {
		s.Message(m.Interface(), size)
		return
	}
	fields := m.Descriptor().Fields()
	for i := range fields.Len() {
		switch f := fields.Get(i); {
		case !m.Has(f):
		case f.IsList():
			for list, k := m.Get(f).List(), 0; k < list.Len(); k++ {
				s.field(f, list.Get(k))
			}
		default:
			s.field(f, m.Get(f))
		}
	}
	s.Bytes(m.GetUnknown())
}

func (s *splitter) field(f protoreflect.FieldDescriptor, v protoreflect.Value) {
	switch f.Kind() {
	case protoreflect.MessageKind:
		size := proto.MarshalOptions{UseCachedSize: true}.Size(v.Message().Interface())
		s.number(f, protowire.BytesType, uint64(size))
		s.message(v.Message(), size)
	case protoreflect.BytesKind:
		s.bytes(f, v.Bytes())
	case protoreflect.StringKind:
		s.bytes(f, []byte(v.String()))
	case protoreflect.BoolKind:
		s.number(f, protowire.VarintType, protowire.EncodeBool(v.Bool()))
	case protoreflect.EnumKind:
		s.number(f, protowire.VarintType, uint64(v.Enum()))
	case protoreflect.Uint64Kind:
		s.number(f, protowire.VarintType, v.Uint())
	default: // The responses have no other kind than int64.
		s.number(f, protowire.VarintType, uint64(v.Int()))
	}
}

func (s *splitter) bytes(f protoreflect.FieldDescriptor, b []byte) {
	if s.number(f, protowire.BytesType, uint64(len(b))); len(b) > Short/2 {
		s.Value(b)
	} else {
		s.Bytes(b)
	}
}

func (s *splitter) number(f protoreflect.FieldDescriptor, t protowire.Type, n uint64) {
	s.scratch = protowire.AppendVarint(protowire.AppendTag(s.scratch[:0], f.Number(), t), n)
	s.Bytes(s.scratch)
}
