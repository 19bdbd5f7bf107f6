package backup

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"

	"paxon/machine/image"
	"paxon/register"
	"paxon/tob"
)

// Item is a key of a store, with its version and its encoded value.
type Item struct {
	Key     string
	Version uint64 // At least 1.
	Value   []byte
}

// Summary describes a whole backup.
type Summary struct {
	Header
	Entries uint64 // The messages of a history, or the items of a store.
	Bytes   int64  // The length of the file.

	records uint64
}

// count notes a batch, and returns it without anything but messages. An edit of the members has none. It must
// not reach a new cluster, which has members of its own.
func (s *Summary) count(batch register.Value) register.Value {
	before := s.Entries
	for m := tob.Scan(batch); m.Next(); {
		s.Entries++
	}
	if s.records++; s.Entries == before {
		return nil
	}
	return batch
}

// complete returns an error unless a history has one batch for each of its instances.
func (s *Summary) complete() error {
	if all := uint64(s.Next - s.First); s.Kind == Broadcast && s.records != all {
		return fmt.Errorf("it has %d batches: expected %d, as its header says", s.records, all)
	}
	return nil
}

// Writer takes the records of a backup: batches or items, as its header says.
type Writer struct {
	to      io.Writer
	summary Summary
	scratch []byte
}

// Write writes a backup with the records that fill adds. After an error the bytes in w are no backup.
func Write(ctx context.Context, w io.Writer, h Header, fill func(*Writer) error) (Summary, error) {
	h = h.stamped()
	if err := h.check(); err != nil {
		return Summary{}, fmt.Errorf("backup: %w", err)
	}
	head, err := json.Marshal(h)
	if err != nil {
		return Summary{}, err
	}
	records := &Writer{summary: Summary{Header: h}}
	base, err := image.Write(image.Until(ctx, w), h.Cluster, h.Next, head, func(body io.Writer) error {
		records.to = body
		if err := fill(records); err != nil {
			return err
		}
		return records.summary.complete()
	})
	records.summary.Bytes = base.Size
	return records.summary, err
}

// Batch adds the batch that the next instance has delivered.
func (w *Writer) Batch(batch register.Value) error { return w.add(nil, w.summary.count(batch)) }

// Item adds an item. No key may come twice.
func (w *Writer) Item(item Item) error {
	w.summary.Entries++
	w.scratch = binary.AppendUvarint(w.scratch[:0], item.Version)
	w.scratch = binary.AppendUvarint(w.scratch, uint64(len(item.Key)))
	w.scratch = append(w.scratch, item.Key...)
	return w.add(w.scratch, item.Value)
}

// add writes a record of two parts.
func (w *Writer) add(head, rest []byte) error {
	length := len(head) + len(rest)
	if length > maxRecord {
		return fmt.Errorf("backup: a record of %d bytes: expected at most %d", length, maxRecord)
	}
	for _, part := range [][]byte{binary.AppendUvarint(nil, uint64(length)), head, rest} {
		if _, err := w.to.Write(part); err != nil {
			return err
		}
	}
	return nil
}
