package envelope

import (
	"encoding/binary"

	"github.com/vmihailenco/msgpack/v5/msgpcode"

	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// The functions of this file read the frames of package tob/frame without having them whole.

// The longest heads of a frame, and of a payload or a signature.
const (
	FrameHeadBytes  = 1 + 6*9 + BinaryHeadBytes
	BinaryHeadBytes = 5
)

// FrameHead is what precedes the payloads of a frame. Each payload is a binary.
type FrameHead struct {
	Client       tob.Client
	First, Count uint64
	Signed       bool // One more binary follows the payloads.
}

// ParseFrameHead reads the head that b begins with. The length is 0 if there is none, as in a no-op and in a
// configuration.
func ParseFrameHead(b []byte) (h FrameHead, length int) {
	single, signed := msgpcode.FixedArrayLow|6, msgpcode.FixedArrayLow|8
	if len(b) == 0 || b[0] < single || b[0] > signed {
		return h, 0
	}
	id, at := uintAt(b, 1)
	incarnation, at := uintAt(b, at)
	number, at := uintAt(b, at)
	born, at := uintAt(b, at)
	h.Client = tob.Client{
		Process: process.ID(id), Incarnation: process.Incarnation(incarnation), Number: number,
		Born: register.Instance(born),
	}
	h.First, at = uintAt(b, at)
	if h.Count, h.Signed = 1, b[0] == signed; b[0] != single {
		h.Count, at = uintAt(b, at)
		_, at = sizeAt(b, at)
	}
	if at == none {
		return FrameHead{}, 0
	}
	return h, at
}

// ParseBinaryHead reads the size of the binary that b begins with. The length is 0 if there is none.
func ParseBinaryHead(b []byte) (size, length int) {
	if size, length = sizeAt(b, 0); length == none {
		return 0, 0
	}
	return size, length
}

func sizeAt(b []byte, at int) (size, next int) {
	if at >= len(b) {
		return 0, none
	}
	switch b = b[at:]; {
	case b[0] == msgpcode.Bin8 && len(b) >= 2:
		return int(b[1]), at + 2
	case b[0] == msgpcode.Bin16 && len(b) >= 3:
		return int(binary.BigEndian.Uint16(b[1:])), at + 3
	case b[0] == msgpcode.Bin32 && len(b) >= 5:
		return int(binary.BigEndian.Uint32(b[1:])), at + 5
	}
	return 0, none
}
