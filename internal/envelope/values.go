package envelope

import (
	"encoding/binary"
	"math"

	"github.com/vmihailenco/msgpack/v5/msgpcode"

	"paxon/internal/pack"
)

func appendString(b []byte, s string) []byte {
	if len(s) <= int(msgpcode.FixedStrMask) {
		return append(append(b, msgpcode.FixedStrLow|byte(len(s))), s...)
	}
	form := len(b)
	b = pack.AppendBinHeader(b, len(s))
	b[form] += msgpcode.Str8 - msgpcode.Bin8 // The headers of strings and binaries differ only by that.
	return append(b, s...)
}

// The functions below read the value at an index of b, and return the index behind it. That is none if the
// value is incomplete or has another form, and also if the index was none.
const none = math.MaxInt

func arrayAt(b []byte, elements byte) (next int) {
	if len(b) == 0 || b[0] != msgpcode.FixedArrayLow|elements {
		return none
	}
	return 1
}

func uintAt(b []byte, at int) (v uint64, next int) {
	if at >= len(b) {
		return 0, none
	}
	v, n := pack.ParseUint(b[at:])
	if n == 0 {
		return 0, none
	}
	return v, at + n
}

// bytesAt reads a binary or a string whose length has at most 16 bits. The content aliases b.
func bytesAt(b []byte, at int) (content []byte, next int) {
	if at >= len(b) {
		return nil, none
	}
	var size int
	switch form, left := b[at], len(b)-at; {
	case (form == msgpcode.Bin8 || form == msgpcode.Str8) && left >= 2:
		size, at = int(b[at+1]), at+2
	case msgpcode.IsFixedString(form):
		size, at = int(form&msgpcode.FixedStrMask), at+1
	case (form == msgpcode.Bin16 || form == msgpcode.Str16) && left >= 3:
		size, at = int(binary.BigEndian.Uint16(b[at+1:])), at+3
	default:
		return nil, none
	}
	if size > len(b)-at {
		return nil, none
	}
	return b[at : at+size : at+size], at + size
}
