package storage

import (
	"bytes"
	"encoding/binary"
	"errors"
	"io"
)

// remains are valid chunks behind the last readable record of a segment.
type remains struct {
	exist      bool  // There are some: a crash interrupted the force that wrote them.
	contradict bool  // One says that the segment was durable beyond the end: this is damage, not a torn end.
	offset     int64 // Of that one.
	stale      bool  // Some byte behind the end is not zero, within a chunk or not.
}

// remainsOf looks for valid chunks at any position behind end. If it only followed chunks from the beginning
// of each later block, damage in the last 32 KiB would pass for a torn end.
func remainsOf(r io.ReaderAt, number uint32, end int64) (found remains, err error) {
	block := make([]byte, blockBytes)
	var pattern [4]byte
	binary.LittleEndian.PutUint32(pattern[:], number)
	for base := end - end%blockBytes; ; base += blockBytes {
		n, err := r.ReadAt(block, base)
		if err != nil && !errors.Is(err, io.EOF) {
			return found, err
		}
		from := max(end-base, 0)
		found.stale = found.stale || !isZero(block[min(from, int64(n)):n])
		for p := from; p+headerBytes <= int64(n); p++ {
			skip := bytes.Index(block[p+7:n], pattern[:])
			if skip < 0 {
				break
			}
			p += int64(skip)
			synced, ok := chunkAt(block[p:n])
			witness := base+p == end && block[p+6] == chunkMiddle
			found.exist = found.exist || ok && !witness
			if ok && synced > end {
				found.contradict, found.offset = true, base+p
				return found, nil
			}
		}
		if n < blockBytes {
			return found, nil
		}
	}
}

// endsWithin reports whether a file of that size ends within the record at an offset.
func endsWithin(r io.ReaderAt, number uint32, offset, size int64) (bool, error) {
	for begun := false; ; begun = true {
		var chunk [headerBytes]byte
		n, err := r.ReadAt(chunk[:], offset)
		if err != nil && !errors.Is(err, io.EOF) {
			return false, err
		}
		if n < headerBytes {
			return begun || chunk != [headerBytes]byte{}, nil
		}
		kind := chunk[6]
		if kind < chunkFull || kind > chunkLast || binary.LittleEndian.Uint32(chunk[7:]) != number {
			return false, nil
		}
		end := offset + headerBytes + int64(binary.LittleEndian.Uint16(chunk[4:]))
		if end > size || kind == chunkFull || kind == chunkLast {
			return end > size, nil
		}
		offset = nextChunk(end)
	}
}

// syncedAt returns how far the segment was durable when the chunk at an offset was written.
func syncedAt(r io.ReaderAt, offset int64) (int64, error) {
	var chunk [headerBytes]byte
	_, err := r.ReadAt(chunk[:], offset)
	return int64(binary.LittleEndian.Uint64(chunk[11:])), err
}

// chunkAt reports whether b begins with a valid chunk, and returns how far the segment was durable when it
// was written.
func chunkAt(b []byte) (synced int64, ok bool) {
	if len(b) < headerBytes || b[6] < chunkFull || b[6] > chunkLast {
		return 0, false
	}
	end := headerBytes + int(binary.LittleEndian.Uint16(b[4:]))
	if end > len(b) || binary.LittleEndian.Uint32(b) != chunkChecksum(b[6:end]) {
		return 0, false
	}
	return int64(binary.LittleEndian.Uint64(b[11:])), true
}
