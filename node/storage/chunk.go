package storage

import (
	"encoding/binary"
	"hash/crc32"
	"io"
)

// The format of Pebble's log with sync offsets. A block is a sequence of chunks. A record is one full
// chunk, or a first one, middle ones and a last one.
//
//	chunk = checksum (4) · length (2) · kind (1) · log number (4) · sync offset (8) · payload
//
// The checksum covers everything behind the length. The sync offset says how far the file was durable when
// the chunk was written. No chunk crosses the end of a block. If less than a header fits there, the rest
// is zero.
const (
	blockBytes  = 32 << 10
	headerBytes = 19

	chunkFull   = 9
	chunkFirst  = 10
	chunkMiddle = 11
	chunkLast   = 12
)

// flushBytes is how much a chunkWriter gathers before it writes in the middle of a record. That much stays
// in the cache of a core until the operating system has copied it.
const flushBytes = 256 << 10

var castagnoli = crc32.MakeTable(crc32.Castagnoli) //nolint:gochecknoglobals // A constant.

// chunkChecksum returns the CRC-32C of p, masked as Pebble does it.
func chunkChecksum(p []byte) uint32 {
	c := crc32.Checksum(p, castagnoli)
	return (c>>15 | c<<17) + 0xa282ead8
}

// nextChunk returns the first offset at which a chunk can begin, from the given one on.
func nextChunk(offset int64) int64 {
	if rest := blockBytes - offset%blockBytes; rest < headerBytes {
		return offset + rest
	}
	return offset
}

// payloadAt returns the offset of byte n of the payload of a record that begins at start.
func payloadAt(start int64, n int) int64 {
	at, end := start+headerBytes, start-start%blockBytes+blockBytes
	if rest := int64(n) - (end - at); rest >= 0 {
		const payload = blockBytes - headerBytes
		return end + rest/payload*blockBytes + headerBytes + rest%payload
	}
	return at + int64(n)
}

// chunkWriter writes records to a file, and overwrites it from its beginning. After an error it writes no
// more.
type chunkWriter struct {
	file       io.WriterAt
	number     uint32 // Of the log, in Pebble's terms: here, of the segment.
	synced     int64  // So much of the file is durable.
	offset     int64  // Of buf in the file.
	buf        []byte // Not yet written.
	chunkStart int    // Where in buf the open chunk begins.
	firstChunk bool   // Whether the open chunk is the first of its record.
	err        error
}

// position returns the offset at which the next byte is written, or the header of a chunk that precedes
// it.
func (w *chunkWriter) position() int64 { return w.offset + int64(len(w.buf)) }

// beginRecord opens a record. Write adds to it, and endRecord closes it.
func (w *chunkWriter) beginRecord() {
	w.firstChunk = true
	w.openChunk()
}

func (w *chunkWriter) openChunk() {
	var empty [headerBytes]byte
	w.chunkStart = len(w.buf)
	w.buf = append(w.buf, empty[:]...)
}

// nextByte returns the offset of the next byte that Write adds.
func (w *chunkWriter) nextByte() int64 {
	if p := w.position(); p%blockBytes != 0 {
		return p
	}
	return w.position() + headerBytes // The open chunk is full.
}

// Write implements io.Writer. It never fails. The error of the file is in err after a flush.
func (w *chunkWriter) Write(p []byte) (int, error) {
	n := len(p)
	for len(p) > 0 {
		start := (w.offset + int64(w.chunkStart)) % blockBytes
		room := blockBytes - int(start) - (len(w.buf) - w.chunkStart)
		if room == 0 {
			w.closeChunk(chunkFirst, chunkMiddle)
			w.firstChunk = false
			if len(w.buf) >= flushBytes {
				w.flush()
			}
			w.openChunk()
			continue
		}
		take := min(room, len(p))
		w.buf = append(w.buf, p[:take]...)
		p = p[take:]
	}
	return n, nil
}

// endRecord closes the open record.
func (w *chunkWriter) endRecord() {
	w.closeChunk(chunkFull, chunkLast)
	var zeros [headerBytes]byte
	w.buf = append(w.buf, zeros[:nextChunk(w.position())-w.position()]...)
}

// closeChunk fills in the header of the open chunk. Its kind depends on whether it is the first of its
// record.
func (w *chunkWriter) closeChunk(ifFirst, otherwise byte) {
	c := w.buf[w.chunkStart:]
	c[6] = otherwise
	if w.firstChunk {
		c[6] = ifFirst
	}
	binary.LittleEndian.PutUint16(c[4:], uint16(len(c)-headerBytes))
	binary.LittleEndian.PutUint32(c[7:], w.number)
	binary.LittleEndian.PutUint64(c[11:], uint64(w.synced))
	binary.LittleEndian.PutUint32(c, chunkChecksum(c[6:]))
}

// witness writes a chunk without payload behind the end, which says how far the file is durable. It belongs
// to no record, and the next one overwrites it. Nothing may be gathered.
func (w *chunkWriter) witness() {
	w.openChunk()
	w.closeChunk(chunkMiddle, chunkMiddle)
	w.flush()
	w.offset -= headerBytes
}

// flush writes what was gathered. No chunk may be open.
func (w *chunkWriter) flush() {
	if w.err == nil && len(w.buf) > 0 {
		_, w.err = w.file.WriteAt(w.buf, w.offset)
	}
	w.offset += int64(len(w.buf))
	w.buf = w.buf[:0]
}
