package storage

import (
	"encoding/binary"
	"fmt"
)

// The kinds of entries in the log.
//
//	put        kind · space · key (8) · head · value · tail (uvarints) · head · value · tail
//	forget     kind · space · key (8)
//	batch      kind · 0 · instance (8) · length (uvarint) · batch
//	amendment  kind · space · key (8) · segment (4) · offset (8) · head · tail (uvarints) · head · tail
//	header     see type header
//
// A batch is an entry of its own if it is not the value of a put. The newest put of a key is a live record
// until the key is forgotten. An amendment changes the put at that segment and offset: see amendment.go.
const (
	kindPut       = 1
	kindForget    = 2
	kindHeader    = 3
	kindBatch     = 4
	kindAmendment = 5
)

// The kinds of entries that only tell the history's index what to do.
const (
	kindRow        = 128 // The batch of instance key was delivered, and is the value of a put.
	kindRecordRows = 129 // The rows so far must be durable after the next force, which is a checkpoint.
	kindTruncate   = 130 // Batches below instance key are not needed.
	kindBegin      = 131 // The history is empty, and goes on at instance key.
	kindInclude    = 132 // As kindRecordRows, without a checkpoint.
)

// The spaces with a meaning here.
const (
	// BatchSpace is the space in which a Put at the key of an instance may have its batch as the value.
	BatchSpace = 0
	// indexSpace has the index records of the history.
	indexSpace = 255
)

// entry is something to be written or done, in the order of the queue.
type entry struct {
	kind, space byte
	key         uint64 // Of a forget: everything below it is forgotten.
	head        []byte
	value       []byte
	tail        []byte
	base        place // Of an amendment: where its put is.
}

// bytes returns the length of the entry's record.
func (e *entry) bytes() int { return len(e.head) + len(e.value) + len(e.tail) }

const (
	// keyBytes is the length of kind, space and key, with which each entry begins.
	keyBytes = 1 + 1 + 8
	// placeBytes is the length of segment and offset in an amendment.
	placeBytes = 4 + 8
	// prefixBytes is the most that an entry takes besides its record.
	prefixBytes = keyBytes + max(3*binary.MaxVarintLen64, placeBytes+2*binary.MaxVarintLen32)
)

// sizeOf returns an upper bound for how much an entry with a record of that length takes in a segment. It
// includes the headers of chunks.
func sizeOf(record int) int64 {
	n := int64(prefixBytes + record)
	return n + (n/(blockBytes-headerBytes)+2)*headerBytes
}

// appendPrefix appends what comes before the record of e.
func (e *entry) appendPrefix(p []byte) []byte {
	p = append(p, e.kind, e.space)
	p = binary.LittleEndian.AppendUint64(p, e.key)
	switch e.kind {
	case kindPut:
		p = binary.AppendUvarint(p, uint64(len(e.head)))
		p = binary.AppendUvarint(p, uint64(len(e.value)))
		p = binary.AppendUvarint(p, uint64(len(e.tail)))
	case kindAmendment:
		p = binary.LittleEndian.AppendUint32(p, e.base.segment)
		p = binary.LittleEndian.AppendUint64(p, uint64(e.base.offset))
		p = binary.AppendUvarint(p, uint64(len(e.head)))
		p = binary.AppendUvarint(p, uint64(len(e.tail)))
	case kindBatch:
		p = binary.AppendUvarint(p, uint64(len(e.value)))
	}
	return p
}

// writeEntry writes e into the open record of w. It returns the offset of e, and how many bytes of e come
// before its value.
func writeEntry(w *chunkWriter, e *entry) (at int64, skip int) {
	var room [prefixBytes]byte
	prefix := e.appendPrefix(room[:0])
	at = w.nextByte()
	_, _ = w.Write(prefix)
	_, _ = w.Write(e.head)
	_, _ = w.Write(e.value)
	_, _ = w.Write(e.tail)
	return at, len(prefix) + len(e.head)
}

// decodeEntry takes an entry off the front of d.
func decodeEntry(d *decoder) (entry, error) {
	e := entry{kind: d.byte(), space: d.byte(), key: d.uint64()}
	switch e.kind {
	case kindPut:
		head, value, tail := d.uvarint(), d.uvarint(), d.uvarint()
		e.head, e.value, e.tail = d.bytes(head), d.bytes(value), d.bytes(tail)
	case kindAmendment:
		e.base = place{segment: d.uint32(), offset: int64(d.uint64())}
		head, tail := d.uvarint(), d.uvarint()
		e.head, e.tail = d.bytes(head), d.bytes(tail)
	case kindBatch:
		e.value = d.bytes(d.uvarint())
	case kindForget:
	default:
		if d.err == nil {
			d.err = fmt.Errorf(
				"expected a put, an amendment, a forget or a batch, found an entry of kind %d", e.kind)
		}
	}
	return e, d.err
}

// decodeEntries calls yield with the entries of one record and their positions in it, until yield returns
// an error.
func decodeEntries(p []byte, yield func(at int, e *entry) error) error {
	d := decoder{p: p}
	for len(d.p) > 0 {
		at := len(p) - len(d.p)
		e, err := decodeEntry(&d)
		if err != nil {
			return err
		}
		if err := yield(at, &e); err != nil {
			return err
		}
	}
	return nil
}
