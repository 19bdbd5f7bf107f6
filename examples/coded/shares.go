package coded

import (
	"crypto/sha256"
	"encoding/binary"
	"hash/crc32"
	"slices"

	"paxon/register"
)

// share is a part of a Reed-Solomon code. Each k bytes of a value are the coefficients of a polynomial over
// GF(256). A share has the point at x of each polynomial, and k points determine one.
type share struct {
	of     name
	x      byte // The position of the copy that stores the share.
	points []byte
}

// name tells the shares of one value from those of others.
type name struct {
	hash [sha256.Size]byte
	size uint64 // Of the value, in bytes.
}

// A stored share is the hash, the size, the points and a checksum. These are the sizes in bytes.
const (
	headerSize   = sha256.Size + 8
	checksumSize = crc32.Size
)

// split makes the share at x of a value.
func split(v register.Value, needed int, x byte) share {
	s := share{of: name{sha256.Sum256(v), uint64(len(v))}, x: x}
	for coefficients := range slices.Chunk(v, needed) {
		var y byte
		for _, c := range slices.Backward(coefficients) { // Horner's rule.
			y = times(y, x) ^ c
		}
		s.points = append(s.points, y)
	}
	return s
}

// join is the value of as many different shares as are needed, by Lagrange's interpolation.
func join(shares []share) register.Value {
	needed := len(shares)
	v := make(register.Value, needed*len(shares[0].points))
	for _, s := range shares {
		for power, c := range basis(s.x, shares) {
			for i, y := range s.points {
				v[i*needed+power] ^= times(y, c)
			}
		}
	}
	return v[:shares[0].of.size]
}

// basis is the polynomial that is 1 at x and 0 at the other shares. Its lowest coefficient comes first.
func basis(x byte, shares []share) []byte {
	product := []byte{1}
	for _, other := range shares {
		if other.x == x {
			continue
		}
		// The factor is (X − other.x) / (x − other.x). In GF(256), both + and − are ^.
		scale, next := inverse(x^other.x), make([]byte, len(product)+1)
		for power, c := range product {
			next[power] ^= times(times(c, scale), other.x)
			next[power+1] ^= times(c, scale)
		}
		product = next
	}
	return product
}

// times multiplies in GF(256), modulo x⁸ + x⁴ + x³ + x² + 1.
func times(a, b byte) (product byte) {
	for ; b > 0; b >>= 1 {
		product ^= a * (b & 1)
		a = a<<1 ^ 0x1d*(a>>7)
	}
	return product
}

// inverse is 1/a, which is a²⁵⁴ = a² · a⁴ · … · a¹²⁸.
func inverse(a byte) byte {
	product := byte(1)
	for range 7 {
		a = times(a, a)
		product = times(product, a)
	}
	return product
}

// bytes is the share as a WRITE and a copy hold it.
func (s share) bytes() register.Value {
	b := make(register.Value, 0, headerSize+len(s.points)+checksumSize)
	b = binary.BigEndian.AppendUint64(append(b, s.of.hash[:]...), s.of.size)
	b = append(b, s.points...)
	return binary.BigEndian.AppendUint32(b, checksum(b, s.x))
}

// parseShare reads the share at x. It fails if the bytes are damaged, or are those of another x.
func parseShare(b register.Value, needed int, x byte) (s share, intact bool) {
	end := len(b) - checksumSize
	if end < headerSize || binary.BigEndian.Uint32(b[end:]) != checksum(b[:end], x) {
		return share{}, false
	}
	s = share{
		of: name{[sha256.Size]byte(b), binary.BigEndian.Uint64(b[sha256.Size:])},
		x:  x, points: b[headerSize:end],
	}
	room := uint64(needed * len(s.points))
	return s, s.of.size <= room && room-s.of.size < uint64(needed)
}

func checksum(b []byte, x byte) uint32 { return crc32.Update(uint32(x), crc32.IEEETable, b) }
