package storage

import (
	"encoding/binary"
	"fmt"
)

// closedSegment is a closed segment, as the header of a newer one lists it.
type closedSegment struct {
	number       uint32
	length       int64  // Exact, in bytes.
	lastInstance uint64 // See segment.
	live         bool   // Whether it may have live records.
}

// floor is the key below which a space has forgotten everything.
type floor struct {
	space byte
	below uint64
}

// header is the first record of a segment.
//
//	kind · format · number (4) · first (8)
//	· segments (uvarint) · {number · length and live · last batch (differences to the one before)}
//	· floors (uvarint) · {space · key (8)}
type header struct {
	number uint32
	first  uint64          // No batch of an instance below this one is needed.
	closed []closedSegment // The other segments of the log, oldest first.
	floors []floor
}

func (h header) encode() []byte {
	p := binary.LittleEndian.AppendUint32([]byte{kindHeader, formatVersion}, h.number)
	p = binary.LittleEndian.AppendUint64(p, h.first)
	p = binary.AppendUvarint(p, uint64(len(h.closed)))
	before := closedSegment{}
	for _, s := range h.closed {
		flagged := uint64(s.length) << 1
		if s.live {
			flagged |= 1
		}
		p = binary.AppendUvarint(p, uint64(s.number-before.number))
		p = binary.AppendUvarint(p, flagged)
		p = binary.AppendVarint(p, int64(s.lastInstance-before.lastInstance))
		before = s
	}
	p = binary.AppendUvarint(p, uint64(len(h.floors)))
	for _, f := range h.floors {
		p = binary.LittleEndian.AppendUint64(append(p, f.space), f.below)
	}
	return p
}

func decodeHeader(p []byte) (header, error) {
	d := decoder{p: p}
	if kind, format := d.byte(), d.byte(); kind != kindHeader || format != formatVersion {
		return header{}, fmt.Errorf("a record of kind %d and format %d where a header of "+
			"format %d is expected", kind, format, formatVersion)
	}
	h := header{number: d.uint32(), first: d.uint64()}
	before := closedSegment{}
	for n := d.uvarint(); n > 0 && d.err == nil; n-- {
		number, flagged, last := uint32(d.uvarint()), d.uvarint(), uint64(d.varint())
		s := closedSegment{
			number: before.number + number, length: int64(flagged >> 1),
			lastInstance: before.lastInstance + last, live: flagged&1 > 0,
		}
		if d.err == nil && s.number <= before.number {
			d.err = fmt.Errorf("a header that lists segment %d behind %d", s.number, before.number)
		}
		h.closed = append(h.closed, s)
		before = s
	}
	for n := d.uvarint(); n > 0 && d.err == nil; n-- {
		h.floors = append(h.floors, floor{space: d.byte(), below: d.uint64()})
	}
	if d.err == nil && len(d.p) > 0 {
		d.err = fmt.Errorf("%d bytes behind a header", len(d.p))
	}
	return h, d.err
}
