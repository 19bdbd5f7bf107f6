package items

import (
	"bufio"
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"

	"paxon/machine/state"
)

// The bytes of an image, with numbers and strings as in a command:
//
//	image   imageMagic, imageFormat, the version of the last change, the number of items, items
//	item    key, version, 1 and the value, or 0 for a deleted key
const (
	imageMagic  = "paxon kv"
	imageFormat = 1
	maxVersion  = 1 << 62
)

// Snapshot implements machine.Machine.
func (s *State) Snapshot() (state.Image, error) {
	shards, release := s.table.freeze()
	version := s.version
	return func(to io.Writer) error {
		defer release()
		count := 0
		for _, shard := range shards {
			count += int(shard.used)
		}
		w := bufio.NewWriterSize(to, 64<<10)
		b := append([]byte(imageMagic), imageFormat)
		_, _ = w.Write(binary.AppendUvarint(binary.AppendUvarint(b, version), uint64(count))) // See Flush.
		for _, shard := range shards {
			for _, c := range shard.cells {
				if !c.used() {
					continue
				}
				b = binary.AppendUvarint(appendString(w.AvailableBuffer(), c.key()), c.version)
				if c.exists {
					b = appendString(append(b, 1), c.item().Value)
				} else {
					b = append(b, 0)
				}
				if _, err := w.Write(b); err != nil {
					return err
				}
			}
		}
		return w.Flush()
	}, nil
}

// Foreign reports whether a snapshot is one of another state machine. It consumes nothing. The error of a
// read is left to Restore.
func Foreign(snapshot *bufio.Reader) bool {
	magic, err := snapshot.Peek(len(imageMagic))
	if err != nil {
		return errors.Is(err, io.EOF)
	}
	return string(magic) != imageMagic
}

// Restore implements machine.Machine.
func (s *State) Restore(from io.Reader) error {
	r := imageReader{in: bufio.NewReaderSize(from, 64<<10)}
	if magic := r.read(nil, uint64(len(imageMagic))); r.err == nil && string(magic) != imageMagic {
		return fmt.Errorf("the snapshot begins with %q, expected %q: it is not of a store", magic, imageMagic)
	}
	if format := r.number(); r.err == nil && format != imageFormat {
		return fmt.Errorf("the snapshot has format %d, expected %d: use the build that has written it",
			format, imageFormat)
	}
	s.restores.Add(1)
	clear(s.table.shards[:])
	s.keys.Store(0)
	s.bytes.Store(0)
	if s.version, s.deleted = r.number(), nil; s.version > maxVersion {
		return fmt.Errorf("the snapshot has %d changes, expected at most %d", s.version, uint64(maxVersion))
	}
	for count := r.number(); count > 0 && r.err == nil; count-- {
		if c := r.cell(s.version); r.err == nil {
			s.store(c)
		}
	}
	slices.SortFunc(s.deleted, func(a, b cell) int { return cmp.Compare(a.version, b.version) })
	if errors.Is(r.err, io.EOF) {
		return io.ErrUnexpectedEOF
	}
	return r.err
}

// imageReader reads the fields of an image. After an error it returns zero values.
type imageReader struct {
	in  *bufio.Reader
	key []byte
	err error
}

func (r *imageReader) number() (n uint64) {
	if r.err == nil {
		n, r.err = binary.ReadUvarint(r.in)
	}
	return n
}

// cell reads an item, whose version is at most newest.
func (r *imageReader) cell(newest uint64) cell {
	r.key = r.read(r.key[:0], r.number())
	c := cell{
		hash: hashOf(string(r.key)), keyBytes: uint32(len(r.key)),
		version: r.number(), exists: r.number() != 0,
	}
	if r.err == nil && (c.version == 0 || c.version > newest) {
		r.err = fmt.Errorf("the snapshot has an item of version %d, expected 1 to %d", c.version, newest)
	}
	var size uint64
	if c.exists {
		size = r.number()
	}
	c.record = r.read(append(make([]byte, 0, len(r.key)+int(min(size, MaxBytes))), r.key...), size)
	return c
}

// read appends n bytes.
func (r *imageReader) read(b []byte, n uint64) []byte {
	if r.err == nil && n > MaxBytes {
		r.err = fmt.Errorf("the snapshot has a key or value of %d bytes, expected at most %d", n, MaxBytes)
	}
	if r.err != nil {
		return nil
	}
	end := len(b) + int(n)
	b = slices.Grow(b, int(n))
	_, r.err = io.ReadFull(r.in, b[len(b):end])
	return b[:end]
}
