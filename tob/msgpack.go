package tob

import (
	"encoding/binary"
	"math"
)

// The first bytes of MessagePack's forms, as far as frames use them: arrays of 2 and 6 to 8, nil, binaries
// and unsigned integers. Integers up to packFixIntMax are a byte of their own.
const (
	packFixArray2 = 0x92
	packFixArray6 = 0x96
	packFixArray7 = 0x97
	packFixArray8 = 0x98
	packNil       = 0xc0
	packBin8      = 0xc4
	packBin16     = 0xc5
	packBin32     = 0xc6
	packUint8     = 0xcc
	packUint16    = 0xcd
	packUint32    = 0xce
	packUint64    = 0xcf
	packFixIntMax = 0x7f
)

// appendUint appends an integer in its shortest form.
func appendUint(b []byte, v uint64) []byte {
	switch {
	case v <= packFixIntMax:
		return append(b, byte(v))
	case v <= math.MaxUint8:
		return append(b, packUint8, byte(v))
	case v <= math.MaxUint16:
		return binary.BigEndian.AppendUint16(append(b, packUint16), uint16(v))
	case v <= math.MaxUint32:
		return binary.BigEndian.AppendUint32(append(b, packUint32), uint32(v))
	default:
		return binary.BigEndian.AppendUint64(append(b, packUint64), v)
	}
}

// parseUint reads the unsigned integer that b begins with. Its length n is 0 if there is none.
func parseUint(b []byte) (v uint64, n int) {
	if len(b) == 0 {
		return 0, 0
	}
	switch first := b[0]; {
	case first <= packFixIntMax:
		return uint64(first), 1
	case first == packUint8 && len(b) >= 2:
		return uint64(b[1]), 2
	case first == packUint16 && len(b) >= 3:
		return uint64(binary.BigEndian.Uint16(b[1:])), 3
	case first == packUint32 && len(b) >= 5:
		return uint64(binary.BigEndian.Uint32(b[1:])), 5
	case first == packUint64 && len(b) >= 9:
		return binary.BigEndian.Uint64(b[1:]), 9
	}
	return 0, 0
}

// appendBinHeader appends what precedes the n bytes of a binary: its form and its length.
func appendBinHeader(b []byte, n int) []byte {
	switch {
	case n <= math.MaxUint8:
		return append(b, packBin8, byte(n))
	case n <= math.MaxUint16:
		return binary.BigEndian.AppendUint16(append(b, packBin16), uint16(n))
	default:
		return binary.BigEndian.AppendUint32(append(b, packBin32), uint32(n))
	}
}

// binHeaderSize is the length of the header of a binary of n bytes.
func binHeaderSize(n int) int {
	switch {
	case n <= math.MaxUint8:
		return 2
	case n <= math.MaxUint16:
		return 3
	default:
		return payloadHeader
	}
}

// parseBinHeader reads the header of the binary that b begins with. Size is that of the content, and n
// that of the header, which is 0 if there is none.
func parseBinHeader(b []byte) (size uint64, n int) {
	if len(b) == 0 {
		return 0, 0
	}
	switch first := b[0]; {
	case first == packBin8 && len(b) >= 2:
		return uint64(b[1]), 2
	case first == packBin16 && len(b) >= 3:
		return uint64(binary.BigEndian.Uint16(b[1:])), 3
	case first == packBin32 && len(b) >= 5:
		return uint64(binary.BigEndian.Uint32(b[1:])), 5
	}
	return 0, 0
}

// parseBin reads the binary that b begins with. Its length n, with the header, is 0 if there is no
// whole one.
func parseBin(b []byte) (content []byte, n int) {
	size, header := parseBinHeader(b)
	if header == 0 || size > uint64(len(b)-header) {
		return nil, 0
	}
	n = header + int(size)
	return b[header:n:n], n
}
