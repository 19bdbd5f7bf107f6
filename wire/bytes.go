package wire

import (
	"encoding/binary"
	"fmt"
	"math"

	"paxon/internal/pack"
)

// The first bytes of the MessagePack forms in use. The fixed forms carry the value in the
// first byte itself.
const (
	formFixArray = 0x90 // and the 15 above
	formFixStr   = 0xa0 // and the 31 above
	formNil      = 0xc0
	formFalse    = 0xc2
	formTrue     = 0xc3
	formBin8     = 0xc4
	formBin16    = 0xc5
	formBin32    = 0xc6
	formUint8    = 0xcc
	formUint16   = 0xcd
	formUint32   = 0xce
	formUint64   = 0xcf
	formInt8     = 0xd0
	formInt16    = 0xd1
	formInt32    = 0xd2
	formInt64    = 0xd3
	formStr8     = 0xd9
	formStr16    = 0xda
	formStr32    = 0xdb
	formArray16  = 0xdc
	formArray32  = 0xdd
	formFixNeg   = 0xe0 // and the 31 above: -32 to -1

	maxFixUint  = 0x7f
	maxFixArray = 15
	maxFixStr   = 31
	minFixNeg   = -32
)

// appendBytes appends p as bin, or nil for a nil p. The length may be at most 4 GiB.
func appendBytes(dst, p []byte) []byte {
	if p == nil {
		return append(dst, formNil)
	}
	return append(pack.AppendBinHeader(dst, len(p)), p...)
}

// appendArrayHeader appends the header of an array of n elements. The caller appends the elements.
func appendArrayHeader(dst []byte, n int) []byte {
	switch {
	case n <= maxFixArray:
		return append(dst, formFixArray|byte(n))
	case n <= math.MaxUint16:
		return binary.BigEndian.AppendUint16(append(dst, formArray16), uint16(n))
	default:
		return binary.BigEndian.AppendUint32(append(dst, formArray32), uint32(n))
	}
}

func readUint(b []byte) (uint64, []byte, *DecodeError) {
	if len(b) == 0 {
		return 0, nil, truncated("an unsigned integer")
	}
	var size int
	var least uint64
	switch b[0] {
	case formUint8:
		size, least = 1, maxFixUint+1
	case formUint16:
		size, least = 2, math.MaxUint8+1
	case formUint32:
		size, least = 4, math.MaxUint16+1
	case formUint64:
		size, least = 8, math.MaxUint32+1
	default:
		if b[0] > maxFixUint {
			return 0, nil, wrongForm(b[0], "an unsigned integer")
		}
		return uint64(b[0]), b[1:], nil
	}
	v, rest, bad := readBigEndian(b[1:], size)
	if bad != nil {
		return 0, nil, bad
	}
	if v < least {
		return 0, nil, notShortest(v)
	}
	return v, rest, nil
}

// readInt reads a signed integer. Zero and above are encoded like unsigned ones.
func readInt(b []byte) (int64, []byte, *DecodeError) {
	if len(b) == 0 {
		return 0, nil, truncated("an integer")
	}
	var size int
	var most int64
	switch b[0] {
	case formInt8:
		size, most = 1, minFixNeg-1
	case formInt16:
		size, most = 2, math.MinInt8-1
	case formInt32:
		size, most = 4, math.MinInt16-1
	case formInt64:
		size, most = 8, math.MinInt32-1
	default:
		if b[0] >= formFixNeg {
			return int64(int8(b[0])), b[1:], nil
		}
		v, rest, bad := readUint(b)
		if bad == nil && v > math.MaxInt64 {
			bad = &DecodeError{Came: fmt.Sprint(v), Expected: "an integer of at most 64 bits, signed"}
		}
		return int64(v), rest, bad
	}
	u, rest, bad := readBigEndian(b[1:], size)
	if bad != nil {
		return 0, nil, bad
	}
	unused := 64 - 8*size
	v := int64(u<<unused) >> unused
	if v > most {
		return 0, nil, notShortest(v)
	}
	return v, rest, nil
}

func readBytes(b []byte) (p, rest []byte, bad *DecodeError) {
	if len(b) == 0 {
		return nil, nil, truncated("bytes")
	}
	var size int
	var least uint64
	switch b[0] {
	case formNil:
		return nil, b[1:], nil
	case formBin8:
		size, least = 1, 0
	case formBin16:
		size, least = 2, math.MaxUint8+1
	case formBin32:
		size, least = 4, math.MaxUint16+1
	default:
		return nil, nil, wrongForm(b[0], "bytes or nil")
	}
	return readSized(b[1:], size, least)
}

func readString(b []byte) (p, rest []byte, bad *DecodeError) {
	if len(b) == 0 {
		return nil, nil, truncated("a string")
	}
	var size int
	var least uint64
	switch b[0] {
	case formStr8:
		size, least = 1, maxFixStr+1
	case formStr16:
		size, least = 2, math.MaxUint8+1
	case formStr32:
		size, least = 4, math.MaxUint16+1
	default:
		if b[0] < formFixStr || b[0] > formFixStr+maxFixStr {
			return nil, nil, wrongForm(b[0], "a string")
		}
		return take(b[1:], uint64(b[0]-formFixStr))
	}
	return readSized(b[1:], size, least)
}

func readArrayHeader(b []byte) (int, []byte, *DecodeError) {
	if len(b) == 0 {
		return 0, nil, truncated("an array")
	}
	n, rest := uint64(b[0]-formFixArray), b[1:]
	var least uint64
	var bad *DecodeError
	switch {
	case b[0] == formArray16:
		n, rest, bad = readBigEndian(b[1:], 2)
		least = maxFixArray + 1
	case b[0] == formArray32:
		n, rest, bad = readBigEndian(b[1:], 4)
		least = math.MaxUint16 + 1
	case b[0] < formFixArray || b[0] > formFixArray+maxFixArray:
		return 0, nil, wrongForm(b[0], "an array")
	}
	switch {
	case bad != nil:
		return 0, nil, bad
	case n < least:
		return 0, nil, notShortest(n)
	case n > uint64(len(rest)):
		return 0, nil, tooLong(n, len(rest))
	}
	return int(n), rest, nil
}

// readSized reads a length, which is a number of size bytes, and then that many bytes. A length below least
// is an error.
func readSized(b []byte, size int, least uint64) (p, rest []byte, bad *DecodeError) {
	n, b, bad := readBigEndian(b, size)
	if bad != nil {
		return nil, nil, bad
	}
	if n < least {
		return nil, nil, notShortest(n)
	}
	return take(b, n)
}

func take(b []byte, n uint64) (p, rest []byte, bad *DecodeError) {
	if n > uint64(len(b)) {
		return nil, nil, tooLong(n, len(b))
	}
	return b[:n:n], b[n:], nil
}

func readBigEndian(b []byte, size int) (uint64, []byte, *DecodeError) {
	if len(b) < size {
		return 0, nil, truncated(fmt.Sprintf("a number of %d bytes", size))
	}
	var v uint64
	for _, c := range b[:size] {
		v = v<<8 | uint64(c)
	}
	return v, b[size:], nil
}

func truncated(expected string) *DecodeError {
	return &DecodeError{Came: "the end of the input", Expected: expected}
}

func wrongForm(came byte, expected string) *DecodeError {
	return &DecodeError{Came: fmt.Sprintf("a value that begins with 0x%02x", came), Expected: expected}
}

func notShortest[N int64 | uint64](n N) *DecodeError {
	return &DecodeError{
		Came:     fmt.Sprintf("%d in a longer form than it needs", n),
		Expected: "the shortest",
	}
}

func tooLong(n uint64, left int) *DecodeError {
	return &DecodeError{
		Came:     fmt.Sprintf("a length of %d", n),
		Expected: fmt.Sprintf("at most the %d bytes that are left", left),
	}
}
