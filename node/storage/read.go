package storage

import (
	"bytes"
	"encoding/binary"
	"errors"
	"io"
)

// readRecords calls yield with each record of a segment and its position, in order. It ends when yield
// returns an error, when a record ends at limit or later, or when no readable record follows. It returns
// the position behind the last record. If r begins within a record, the rest of that one is skipped.
//
// The payload is valid only during the call. The error is that of yield, or of a failed read. The end of
// the readable records is no error here: the caller knows whether the segment should end there.
//
// Pebble's Reader is not used, because it answers a wrong checksum by trying to flip each bit of the chunk.
func readRecords(
	r io.Reader, number uint32, limit int64, yield func(start int64, payload []byte) error,
) (end int64, err error) {
	block := make([]byte, blockBytes)
	var payload bytes.Buffer
	begun := false // Whether payload has the beginning of a record.
	for base := int64(0); end < limit; base += blockBytes {
		n, err := io.ReadFull(r, block)
		if err != nil && !errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF) {
			return end, err
		}
		for at := 0; at+headerBytes <= blockBytes && end < limit; {
			chunk := block[at:n]
			if _, ok := chunkAt(chunk); !ok || binary.LittleEndian.Uint32(chunk[7:]) != number {
				return end, nil
			}
			kind, size := chunk[6], headerBytes+int(binary.LittleEndian.Uint16(chunk[4:]))
			at += size
			if !begun && (kind == chunkMiddle || kind == chunkLast) {
				continue
			}
			payload.Write(chunk[headerBytes:size])
			if begun = kind == chunkFirst || kind == chunkMiddle; begun {
				continue
			}
			if err := yield(end, payload.Bytes()); err != nil {
				return end, err
			}
			payload.Reset()
			end = nextChunk(base + int64(at))
		}
	}
	return end, nil
}
