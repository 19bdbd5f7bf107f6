package table

import (
	"encoding/binary"
	"slices"

	"paxon/process"
)

// Header is the number of bytes before each payload: its length, little-endian.
const Header = 4

// MaxPayload is the longest payload for a ring of a size. Two entries must fit, because a leader keeps the
// last released one.
func MaxPayload(size int) int { return size/2 - Header }

// ring addresses the areas of the rows by positions.
type ring struct {
	process.Rows
	// The constants of the rows. They save calls of the interface in each poll.
	id   process.ID
	all  []process.ID
	size Position
	// Buffers, without meaning between two calls.
	header       [Header]byte
	mine, theirs []byte
}

// put writes bytes at a position of this process's ring.
func (r *ring) put(at Position, b []byte) {
	offset := at % r.size
	n := min(Position(len(b)), r.size-offset)
	if n > 0 {
		r.Write(int(offset), b[:n])
	}
	if int(n) < len(b) {
		r.Write(0, b[n:])
	}
}

// get reads n bytes at a position of a process's ring. It uses the memory of a buffer.
func (r *ring) get(p process.ID, at, n Position, buffer []byte) []byte {
	b := slices.Grow(buffer[:0], int(n))[:n]
	offset := at % r.size
	before := min(n, r.size-offset)
	if before > 0 {
		r.Read(p, int(offset), b[:before])
	}
	if before < n {
		r.Read(p, 0, b[before:])
	}
	return b
}

// putEntry writes a payload with its header, and returns their length.
func (r *ring) putEntry(at Position, payload []byte) Position {
	binary.LittleEndian.PutUint32(r.header[:], uint32(len(payload)))
	r.put(at, r.header[:])
	r.put(at+Header, payload)
	return Header + Position(len(payload))
}

// lengthAt is the length of this process's entry at a position, with its header.
func (r *ring) lengthAt(at Position) Position {
	return length(r.get(r.id, at, Header, r.header[:]))
}

// length is the length of the entry that b begins with. It is more than len(b) if b lacks a part of it.
func length(b []byte) Position {
	if len(b) < Header {
		return Header
	}
	return Header + Position(binary.LittleEndian.Uint32(b))
}

// whole is the length of the complete entries that b begins with, as far as they fit into a limit.
func whole(b []byte, limit Position) (n Position) {
	limit = min(limit, Position(len(b)))
	for {
		next := n + length(b[n:])
		if next > limit {
			return n
		}
		n = next
	}
}
