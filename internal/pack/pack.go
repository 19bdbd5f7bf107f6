package pack

import (
	"encoding/binary"
	"math"
)

// The first bytes of MessagePack's forms, as far as frames use them: arrays of 2 and 6 to 8, nil, binaries
// and unsigned integers. Integers up to fixIntMax are a byte of their own.
const (
	Array2     = 0x92
	Array6     = 0x96
	Array7     = 0x97
	Array8     = 0x98
	Nil        = 0xc0
	bin8       = 0xc4
	bin16      = 0xc5
	bin32      = 0xc6
	uint8Form  = 0xcc
	uint16Form = 0xcd
	uint32Form = 0xce
	uint64Form = 0xcf
	fixIntMax  = 0x7f
)

// AppendUint appends an integer in its shortest form.
func AppendUint(b []byte, v uint64) []byte {
	switch {
	case v <= fixIntMax:
		return append(b, byte(v))
	case v <= math.MaxUint8:
		return append(b, uint8Form, byte(v))
	case v <= math.MaxUint16:
		return binary.BigEndian.AppendUint16(append(b, uint16Form), uint16(v))
	case v <= math.MaxUint32:
		return binary.BigEndian.AppendUint32(append(b, uint32Form), uint32(v))
	default:
		return binary.BigEndian.AppendUint64(append(b, uint64Form), v)
	}
}

// ParseUint reads the unsigned integer that b begins with. Its length n is 0 if there is none.
func ParseUint(b []byte) (v uint64, n int) {
	if len(b) == 0 {
		return 0, 0
	}
	switch first := b[0]; {
	case first <= fixIntMax:
		return uint64(first), 1
	case first == uint8Form && len(b) >= 2:
		return uint64(b[1]), 2
	case first == uint16Form && len(b) >= 3:
		return uint64(binary.BigEndian.Uint16(b[1:])), 3
	case first == uint32Form && len(b) >= 5:
		return uint64(binary.BigEndian.Uint32(b[1:])), 5
	case first == uint64Form && len(b) >= 9:
		return binary.BigEndian.Uint64(b[1:]), 9
	}
	return 0, 0
}

// AppendBinHeader appends what precedes the n bytes of a binary: its form and its length.
func AppendBinHeader(b []byte, n int) []byte {
	switch {
	case n <= math.MaxUint8:
		return append(b, bin8, byte(n))
	case n <= math.MaxUint16:
		return binary.BigEndian.AppendUint16(append(b, bin16), uint16(n))
	default:
		return binary.BigEndian.AppendUint32(append(b, bin32), uint32(n))
	}
}

// BinHeaderSize is the length of the header of a binary of n bytes.
func BinHeaderSize(n int) int {
	switch {
	case n <= math.MaxUint8:
		return 2
	case n <= math.MaxUint16:
		return 3
	default:
		return 5
	}
}

// parseBinHeader reads the header of the binary that b begins with. Size is that of the content, and n
// that of the header, which is 0 if there is none.
func parseBinHeader(b []byte) (size uint64, n int) {
	if len(b) == 0 {
		return 0, 0
	}
	switch first := b[0]; {
	case first == bin8 && len(b) >= 2:
		return uint64(b[1]), 2
	case first == bin16 && len(b) >= 3:
		return uint64(binary.BigEndian.Uint16(b[1:])), 3
	case first == bin32 && len(b) >= 5:
		return uint64(binary.BigEndian.Uint32(b[1:])), 5
	}
	return 0, 0
}

// ParseBin reads the binary that b begins with. Its length n, with the header, is 0 if there is no
// whole one.
func ParseBin(b []byte) (content []byte, n int) {
	size, header := parseBinHeader(b)
	if header == 0 || size > uint64(len(b)-header) {
		return nil, 0
	}
	n = header + int(size)
	return b[header:n:n], n
}

// AppendBins appends a binary for each payload.
func AppendBins(b []byte, payloads ...[]byte) []byte {
	for _, p := range payloads {
		b = append(AppendBinHeader(b, len(p)), p...)
	}
	return b
}

// BinsSize is how many bytes payloads take as binaries.
func BinsSize(payloads [][]byte) int {
	size := 0
	for _, p := range payloads {
		size += BinHeaderSize(len(p)) + len(p)
	}
	return size
}
