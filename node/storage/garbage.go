package storage

import (
	"bytes"
	"encoding/binary"
	"errors"
	"io"
)

// sectorBytes is the least that a disk writes as a whole.
const sectorBytes = 512

// garbageAt looks at the chunks from end on, for one that no unfinished write into zeros can have left. Such
// a write leaves each sector with its new bytes, or with zeros from the beginning of some chunk on.
//
// A chunk may have zeros of its own, which explain a wrong checksum too. So the search goes on behind a torn
// chunk. Garbage that fills the last page then shows in the place of the next header.
func garbageAt(r io.ReaderAt, number uint32, end int64) (at int64, found bool, err error) {
	block := make([]byte, blockBytes)
	for at = end; ; {
		rest := block[at%blockBytes:]
		n, err := r.ReadAt(rest, at)
		if err != nil && !errors.Is(err, io.EOF) {
			return at, false, err
		}
		clear(rest[n:]) // A long record makes its file grow.
		if !mayBeHeader(rest, number) {
			return at, true, nil
		}
		if hasZeroSector(rest, at, headerBytes) {
			return at, false, nil // Nothing tells where the next chunk is.
		}
		length := headerBytes + int(binary.LittleEndian.Uint16(rest[4:]))
		_, whole := chunkAt(rest)
		if length > len(rest) || !whole && !hasZeroSector(rest, at, length) {
			return at, true, nil
		}
		at = nextChunk(at + int64(length))
	}
}

// mayBeHeader reports whether b begins with the kind and the number of a chunk of that segment. Any of those
// bytes may still be zero.
func mayBeHeader(b []byte, number uint32) bool {
	for i, wanted := range binary.LittleEndian.AppendUint32(nil, number) {
		if b[7+i] != 0 && b[7+i] != wanted {
			return false
		}
	}
	return b[6] == 0 || chunkFull <= b[6] && b[6] <= chunkLast
}

// hasZeroSector reports whether the first n bytes of rest reach into a sector in which rest has only zeros.
// Rest is a block from an offset on.
func hasZeroSector(rest []byte, at int64, n int) bool {
	for from := 0; from < n; {
		to := from + sectorBytes - int((at+int64(from))%sectorBytes)
		if isZero(rest[from:to]) {
			return true
		}
		from = to
	}
	return false
}

func isZero(p []byte) bool { return bytes.Count(p, []byte{0}) == len(p) }
