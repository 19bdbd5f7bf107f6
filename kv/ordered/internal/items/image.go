package items

import (
	"bufio"
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"

	"paxon/kv"
	"paxon/machine/state"
)

// The bytes of an image, with numbers and strings as in a command:
//
//	image   imageMagic, imageFormat, the version of the last change, the number of items, items
//	item    key, version, 1 and the value, or 0 for a deleted key
const (
	imageMagic  = "paxon kv"
	imageFormat = 1
)

// Snapshot implements machine.Machine.
func (s *State) Snapshot() (state.Image, error) {
	shards, release := s.table.freeze()
	version := s.version
	return func(to io.Writer) error {
		defer release()
		count := 0
		for _, shard := range shards {
			count += len(shard)
		}
		w := bufio.NewWriterSize(to, 64<<10)
		b := append([]byte(imageMagic), imageFormat)
		_, _ = w.Write(binary.AppendUvarint(binary.AppendUvarint(b, version), uint64(count))) // See Flush.
		for _, shard := range shards {
			for key, item := range shard {
				b = binary.AppendUvarint(appendString(w.AvailableBuffer(), key), item.Version)
				if item.Exists {
					b = appendString(append(b, 1), item.Value)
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

// Restore implements machine.Machine.
func (s *State) Restore(from io.Reader) error {
	r := imageReader{in: bufio.NewReaderSize(from, 64<<10)}
	if magic := r.read(uint64(len(imageMagic))); r.err == nil && string(magic) != imageMagic {
		return fmt.Errorf("the image begins with %q, expected %q: it is not of a store", magic, imageMagic)
	}
	if format := r.number(); r.err == nil && format != imageFormat {
		return fmt.Errorf("the image has format %d, expected %d: use the build that has written it",
			format, imageFormat)
	}
	clear(s.table.shards[:])
	s.keys.Store(0)
	s.bytes.Store(0)
	s.version, s.deleted = r.number(), nil
	for count := r.number(); count > 0 && r.err == nil; count-- {
		key, item := string(r.read(r.number())), kv.Item{Version: r.number(), Exists: r.number() != 0}
		if item.Exists {
			item.Value = r.read(r.number())
		}
		if r.err == nil {
			shard := s.table.own(key)
			s.store(shard, key, shard[key], item)
		}
	}
	slices.SortFunc(s.deleted, func(a, b deletion) int { return cmp.Compare(a.version, b.version) })
	if errors.Is(r.err, io.EOF) {
		return io.ErrUnexpectedEOF
	}
	return r.err
}

// imageReader reads the fields of an image. After an error it returns zero values.
type imageReader struct {
	in  *bufio.Reader
	err error
}

func (r *imageReader) number() (n uint64) {
	if r.err == nil {
		n, r.err = binary.ReadUvarint(r.in)
	}
	return n
}

func (r *imageReader) read(n uint64) []byte {
	if r.err == nil && n > MaxBytes {
		r.err = fmt.Errorf("the image has a key or value of %d bytes, expected at most %d", n, MaxBytes)
	}
	if r.err != nil {
		return nil
	}
	b := make([]byte, n)
	_, r.err = io.ReadFull(r.in, b)
	return b
}
