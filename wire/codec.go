package wire

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"math"
	"reflect"
	"strings"
	"sync"
)

// Kind chooses the library that encodes and decodes. The bytes are the same for all.
type Kind string

// The kinds of codec: github.com/vmihailenco/msgpack and github.com/hashicorp/go-msgpack.
const (
	Vmihailenco Kind = "msgpack"
	Hashicorp   Kind = "hashicorp"
)

// Codec encodes and decodes values of the types that were given to New. It is safe for concurrent use.
type Codec struct {
	library     library
	tags        map[reflect.Type]uint64
	types       []*prototype // By position.
	added       map[Tag]*prototype
	fingerprint string
	bound       int // See Bounded. 0 is none.
}

// library is a MessagePack implementation.
type library interface {
	// encode appends the struct v as an array of its fields.
	encode(dst []byte, v any) ([]byte, error)
	// decode fills the zero struct that into points to. b was checked against the layout of its type. The
	// value must not share memory with b.
	decode(b []byte, into any) error
}

// prototype is what the codec knows about one type.
type prototype struct {
	layout *layout
	// zero is the zero value of the type.
	zero any
	// zeros holds pointers to zero values of the type, as *scratch.
	zeros sync.Pool
}

// scratch is a variable to decode into; pointer is its address.
type scratch struct {
	variable reflect.Value
	pointer  any
}

// New makes a codec for the types of the given values, which are structs. The position of a type in the list
// is its tag in the encoding, unless the type is Added or Tagged. The error is a *KindError or a *TypeError.
func New(kind Kind, types ...any) (*Codec, error) {
	c := &Codec{tags: make(map[reflect.Type]uint64, len(types)), added: map[Tag]*prototype{}}
	switch kind {
	case Vmihailenco:
		c.library = newVmihailenco()
	case Hashicorp:
		c.library = newHashicorp()
	default:
		return nil, &KindError{Kind: kind}
	}
	var shape strings.Builder
	shape.WriteString(packetShape)
	for _, v := range types {
		if a, ok := added(v); ok {
			if err := c.add(a); err != nil {
				return nil, err
			}
			continue
		}
		p, err := c.enter(v, uint64(len(c.types)))
		if err != nil {
			return nil, err
		}
		if c.types = append(c.types, p); len(c.types) > int(FirstAdded) {
			return nil, &TypeError{
				Type:   p.layout.name,
				Reason: fmt.Sprintf("the list has only %d positions: use Added", FirstAdded),
			}
		}
		fmt.Fprintf(&shape, "\n%v", p)
	}
	c.fingerprint = fingerprint(shape.String())
	return c, nil
}

// enter checks the type of v, and notes its tag for encoding.
func (c *Codec) enter(v any, tag uint64) (*prototype, error) {
	t := reflect.TypeOf(v)
	name := fmt.Sprint(t)
	if t == nil || t.Kind() != reflect.Struct {
		return nil, &TypeError{Type: name, Reason: "it is not a struct: list the zero value of a struct"}
	}
	if _, twice := c.tags[t]; twice {
		return nil, &TypeError{Type: name, Reason: "it is in the list twice: list each type once"}
	}
	l, err := layoutOf(t, name)
	if err != nil {
		return nil, err
	}
	c.tags[t] = tag
	return newPrototype(t, l), nil
}

func fingerprint(shape string) string {
	sum := sha256.Sum256([]byte(shape))
	return hex.EncodeToString(sum[:8])
}

// String gives the type's name and fields.
func (p *prototype) String() string { return p.layout.name + p.layout.String() }

func newPrototype(t reflect.Type, l *layout) *prototype {
	return &prototype{layout: l, zero: reflect.Zero(t).Interface(), zeros: sync.Pool{New: func() any {
		p := reflect.New(t)
		return &scratch{variable: p.Elem(), pointer: p.Interface()}
	}}}
}

// Fingerprint returns 16 hexadecimal digits. They are the same for two codecs only if the same bytes mean the
// same to both. Then the lists of types are equal, with their names, order and fields. Kind does not matter.
// Added types are left out.
func (c *Codec) Fingerprint() string { return c.fingerprint }

// Types returns the types of the codec in order, with their fields, such as "ask{Number:u64}". Added types
// are left out.
func (c *Codec) Types() []string {
	all := make([]string, len(c.types))
	for i, p := range c.types {
		all[i] = p.String()
	}
	return all
}

// Append appends the encoding of v to dst. V must have one of the codec's types, and byte slices of at most 4
// GiB. The error is an *UnknownTypeError or an *EncodeError. It returns dst unchanged then.
func (c *Codec) Append(dst []byte, v any) ([]byte, error) {
	s := sink{buf: dst, apart: math.MaxInt}
	if err := c.append(&s, v); err != nil {
		return dst, err
	}
	return s.buf, nil
}

// AppendApart is Append without the copy of a long byte slice. The first one of at least apart bytes is
// returned as value: it belongs between out[:cut] and out[cut:]. Value is nil if there is none, or if the
// type does not support this. With an apart of 0, any slice that is not empty counts as long.
func (c *Codec) AppendApart(
	dst []byte, v any, apart int,
) (out []byte, cut int, value []byte, err error) {
	s := sink{buf: dst, apart: apart}
	if err := c.append(&s, v); err != nil {
		return dst, 0, nil, err
	}
	return s.buf, s.cut, s.value, nil
}

// append appends v to the sink. After an error the state of the sink is undefined.
func (c *Codec) append(s *sink, v any) error {
	tag, known := c.tags[reflect.TypeOf(v)]
	if !known {
		return &UnknownTypeError{Type: reflect.TypeOf(v)}
	}
	s.array(2)
	s.uint(tag)
	if s.putByHand(v) {
		return nil
	}
	if p, _ := c.typeOf(tag); s.every && p.layout.values || p.layout.named {
		s.put(p.layout, reflect.ValueOf(v))
		return nil
	}
	b, err := c.library.encode(s.buf, v)
	if err != nil {
		return &EncodeError{Type: reflect.TypeOf(v), Err: err}
	}
	s.buf = b
	return nil
}

// Decode returns the value that is encoded in b: a struct of one of the codec's types, not a pointer. It
// shares no memory with b. The error is a *DecodeError.
func (c *Codec) Decode(b []byte) (any, error) {
	v, _, err := c.decode(b, len(b), math.MaxInt)
	return v, err
}

// decode is Decode for b, which is the end of an input of total bytes. Byte slices of at least share bytes
// may share its memory. Shared says whether one does.
func (c *Codec) decode(b []byte, total, share int) (v any, shared bool, err error) {
	n, rest, bad := readArrayHeader(b)
	if bad != nil || n != 2 {
		return nil, false, (&DecodeError{
			Came:     "not an array of 2",
			Expected: "the array of tag and body",
		}).at("value", total-len(b))
	}
	tag, body, bad := readUint(rest)
	var p *prototype
	if bad == nil {
		p, bad = c.typeOf(tag)
	}
	if bad != nil {
		return nil, false, bad.at("value", total-len(rest))
	}
	if bad := c.overweight(p.layout, body, total); bad != nil {
		return nil, false, bad
	}
	s := source{rest: body, share: share}
	if v, ok := s.getByHand(p.zero); ok {
		return v, s.shared, nil
	}
	return c.decodeChecked(p, body, total, share)
}

// typeOf returns the type that a tag stands for.
func (c *Codec) typeOf(tag uint64) (*prototype, *DecodeError) {
	if tag < uint64(len(c.types)) {
		return c.types[tag], nil
	}
	later := tag >= uint64(FirstAdded) && tag <= math.MaxUint16
	if p := c.added[Tag(tag)]; later && p != nil {
		return p, nil
	}
	return nil, &DecodeError{
		Came:     fmt.Sprintf("tag %d", tag),
		Expected: fmt.Sprintf("a tag below %d, or that of an added type", len(c.types)),
		Later:    later,
	}
}

// decodeChecked checks a body against the layout of its type, and decodes it.
func (c *Codec) decodeChecked(p *prototype, body []byte, total, share int) (v any, shared bool, err error) {
	after, bad := p.layout.check(body, total)
	if bad == nil && len(after) > 0 {
		bad = trailing(len(after)).at(p.layout.name, total-len(after))
	}
	if bad != nil {
		return nil, false, bad
	}
	s, in := p.zeros.Get().(*scratch), source{rest: body, share: share}
	// A bound is for senders that lie. One short value of theirs would keep a long input in memory.
	if p.layout.values && share < math.MaxInt && c.bound == 0 {
		in.get(p.layout, s.variable)
	} else if err := c.library.decode(body, s.pointer); err != nil {
		return nil, false, (&DecodeError{
			Came:     fmt.Sprintf("something that the library refuses (%v)", err),
			Expected: "a value of this type",
		}).at(p.layout.name, total-len(body))
	}
	v = s.variable.Interface()
	s.variable.SetZero()
	p.zeros.Put(s)
	return v, in.shared, nil
}

func trailing(n int) *DecodeError {
	return &DecodeError{Came: fmt.Sprintf("%d more bytes", n), Expected: "the end"}
}
