package envelope

import (
	"encoding/binary"
	"math"

	"github.com/vmihailenco/msgpack/v5/msgpcode"
)

// appendUint appends an integer in its shortest form.
func appendUint(b []byte, v uint64) []byte {
	switch {
	case v <= math.MaxInt8:
		return append(b, byte(v))
	case v <= math.MaxUint8:
		return append(b, msgpcode.Uint8, byte(v))
	case v <= math.MaxUint16:
		return binary.BigEndian.AppendUint16(append(b, msgpcode.Uint16), uint16(v))
	case v <= math.MaxUint32:
		return binary.BigEndian.AppendUint32(append(b, msgpcode.Uint32), uint32(v))
	default:
		return binary.BigEndian.AppendUint64(append(b, msgpcode.Uint64), v)
	}
}

// appendLength appends the header of a binary or a string. The forms of 16 and 32 bits follow that of 8.
func appendLength(b []byte, form8 byte, n int) []byte {
	switch {
	case n <= math.MaxUint8:
		return append(b, form8, byte(n))
	case n <= math.MaxUint16:
		return binary.BigEndian.AppendUint16(append(b, form8+1), uint16(n))
	default:
		return binary.BigEndian.AppendUint32(append(b, form8+2), uint32(n))
	}
}

func appendString(b []byte, s string) []byte {
	if len(s) <= int(msgpcode.FixedStrMask) {
		return append(append(b, msgpcode.FixedStrLow|byte(len(s))), s...)
	}
	return append(appendLength(b, msgpcode.Str8, len(s)), s...)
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
	switch b = b[at:]; {
	case b[0] <= math.MaxInt8:
		return uint64(b[0]), at + 1
	case b[0] == msgpcode.Uint8 && len(b) >= 2:
		return uint64(b[1]), at + 2
	case b[0] == msgpcode.Uint16 && len(b) >= 3:
		return uint64(binary.BigEndian.Uint16(b[1:])), at + 3
	case b[0] == msgpcode.Uint32 && len(b) >= 5:
		return uint64(binary.BigEndian.Uint32(b[1:])), at + 5
	case b[0] == msgpcode.Uint64 && len(b) >= 9:
		return binary.BigEndian.Uint64(b[1:]), at + 9
	}
	return 0, none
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
