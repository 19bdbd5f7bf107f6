package wire

import (
	"paxon/internal/pack"
	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// Types that are sent or stored for every batch are encoded and decoded by hand here, because a library takes
// ten times as long. The bytes are the same: in the tests, each library reads what this code writes, and this
// code what they write.

// sink takes the encoding of one value. The first byte slice of at least apart bytes is not copied: it
// becomes value, and belongs between buf[:cut] and buf[cut:]. If every is set, each such slice is added to
// pieces instead.
type sink struct {
	buf    []byte
	apart  int
	cut    int
	value  []byte
	every  bool
	pieces []Piece
}

func (s *sink) uint(v uint64)                { s.buf = pack.AppendUint(s.buf, v) }
func (s *sink) array(n int)                  { s.buf = appendArrayHeader(s.buf, n) }
func (s *sink) bool(v bool)                  { s.buf = append(s.buf, formOf(v)) }
func (s *sink) instance(l register.Instance) { s.uint(uint64(l)) }

func formOf(v bool) byte {
	if v {
		return formTrue
	}
	return formFalse
}

func (s *sink) bytes(p []byte) {
	if len(p) < s.apart || s.value != nil || len(p) == 0 {
		s.buf = appendBytes(s.buf, p)
		return
	}
	s.buf = pack.AppendBinHeader(s.buf, len(p))
	if s.every {
		s.pieces = append(s.pieces, Piece{len(s.buf), p})
		return
	}
	s.cut, s.value = len(s.buf), p
}

func (s *sink) round(k register.Round) {
	s.array(3)
	s.uint(k.Number)
	s.uint(uint64(k.Process))
	s.uint(uint64(k.Incarnation))
}

// putByHand appends the body of v. It returns false if the type of v needs a library.
func (s *sink) putByHand(v any) bool {
	switch v := v.(type) {
	case register.Write:
		s.array(4)
		s.instance(v.Instance)
		s.round(v.Round)
		s.bytes(v.Value)
		s.uint(v.Attempt)
	case register.AckWrite:
		s.array(4)
		s.instance(v.Instance)
		s.round(v.Round)
		s.bool(v.Permitted)
		s.uint(v.Attempt)
	case register.Read:
		s.array(3)
		s.instance(v.Instance)
		s.round(v.Round)
		s.uint(v.Attempt)
	case register.AckRead:
		s.array(5)
		s.instance(v.Instance)
		s.round(v.Round)
		s.round(v.Written)
		s.bytes(v.Value)
		s.uint(v.Attempt)
	case register.Copy:
		s.array(4)
		s.round(v.Read)
		s.round(v.Written)
		s.bytes(v.Value)
		s.bool(v.Permitted)
	case tob.Forward:
		s.array(1)
		s.bytes(v.Frames)
	case tob.Decision:
		s.array(3)
		s.instance(v.Instance)
		s.round(v.Round)
		s.bytes(v.Value)
	case omega.Heartbeat:
		s.heartbeat(v)
	case tob.Checkpoint:
		s.checkpoint(v)
	case tob.Base:
		s.array(2)
		s.instance(v.First)
		s.checkpoint(v.Checkpoint)
	default:
		return s.putRegisters(v)
	}
	return true
}

// source reads one value. Byte slices of at least share bytes are not copied: they are memory of the input,
// and shared is set.
type source struct {
	rest   []byte
	bad    bool
	share  int
	shared bool
}

func (s *source) uint() uint64 {
	if len(s.rest) > 0 && s.rest[0] <= maxFixUint {
		v := s.rest[0]
		s.rest = s.rest[1:]
		return uint64(v)
	}
	v, rest, bad := readUint(s.rest)
	s.take(rest, bad)
	return v
}

// take moves on to the rest, or notes that a part was wrong.
func (s *source) take(rest []byte, bad *DecodeError) {
	if s.rest = rest; bad != nil {
		s.bad = true
	}
}

func (s *source) array(n int) {
	found, rest, bad := readArrayHeader(s.rest)
	s.take(rest, bad)
	s.bad = s.bad || found != n
}

func (s *source) bool() bool {
	rest, bad := checkBool(s.rest)
	v := bad == nil && s.rest[0] == formTrue
	s.take(rest, bad)
	return v
}

func (s *source) bytes() []byte {
	p, rest, bad := readBytes(s.rest)
	s.take(rest, bad)
	switch {
	case p == nil:
		return nil
	case len(p) < s.share:
		return append(make([]byte, 0, len(p)), p...)
	}
	s.shared = true
	return p
}

func (s *source) instance() register.Instance { return register.Instance(s.uint()) }

func (s *source) round() register.Round {
	s.array(3)
	return register.Round{Number: s.uint(), Process: s.process(), Incarnation: process.Incarnation(s.uint())}
}

func (s *source) copied() register.Copy {
	s.array(4)
	return register.Copy{
		Read: s.round(), Written: s.round(), Value: s.bytes(), Permitted: s.bool(),
	}
}

// getByHand reads the body of a value with the type of zero. It returns false if the type needs a library, or
// if the body is wrong. The check of the layout then finds the reason.
func (s *source) getByHand(zero any) (v any, ok bool) {
	switch zero.(type) {
	case register.Write:
		s.array(4)
		v = register.Write{
			Instance: s.instance(), Round: s.round(), Value: s.bytes(), Attempt: s.uint(),
		}
	case register.AckWrite:
		s.array(4)
		v = register.AckWrite{
			Instance: s.instance(), Round: s.round(), Permitted: s.bool(), Attempt: s.uint(),
		}
	case register.Read:
		s.array(3)
		v = register.Read{Instance: s.instance(), Round: s.round(), Attempt: s.uint()}
	case register.AckRead:
		s.array(5)
		v = register.AckRead{
			Instance: s.instance(), Round: s.round(), Written: s.round(), Value: s.bytes(),
			Attempt: s.uint(),
		}
	case register.Copy:
		v = s.copied()
	case tob.Forward:
		s.array(1)
		v = tob.Forward{Frames: s.bytes()}
	case tob.Decision:
		s.array(3)
		v = tob.Decision{Instance: s.instance(), Round: s.round(), Value: s.bytes()}
	case omega.Heartbeat:
		v = s.heartbeat()
	case tob.Checkpoint:
		v = s.checkpoint()
	case tob.Base:
		s.array(2)
		v = tob.Base{First: s.instance(), Checkpoint: s.checkpoint()}
	default:
		if v, ok = s.getRegisters(zero); !ok {
			return nil, false
		}
	}
	return v, !s.bad && len(s.rest) == 0
}
