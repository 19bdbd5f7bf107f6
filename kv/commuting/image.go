package commuting

import (
	"bufio"
	"encoding/binary"
	"fmt"
	"io"
	"maps"
	"strings"

	"paxon/kv"
	"paxon/machine"
)

// The body of an image is imageHeader, and then one entry for each key, deleted ones included. An entry is
// the length of a command (4 bytes, big-endian), and the command that makes the item from version 0.
const (
	imageHeader = "paxon commuting\x01" // The last byte is the format.
	// maxEntry is above every payload.
	maxEntry = 1 << 30
)

// Snapshot implements machine.Machine.
func (r *replica) Snapshot() (machine.Image, error) {
	items := maps.Clone(r.delivered)
	return func(to io.Writer) error {
		w := bufio.NewWriter(to)
		_, _ = w.WriteString(imageHeader) // Later calls return its error.
		for key, item := range items {
			entry := swap(key, kv.Item{}, item).encode()
			_, _ = w.Write(binary.BigEndian.AppendUint32(w.AvailableBuffer(), uint32(len(entry))))
			if _, err := w.Write(entry); err != nil {
				return err
			}
		}
		return w.Flush()
	}, nil
}

// Restore implements machine.Machine. An image has all keys of an earlier state, because none is forgotten.
// After an error nothing has changed.
func (r *replica) Restore(from io.Reader) error {
	items, err := readImage(bufio.NewReader(from))
	if err != nil {
		return err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	for key, item := range items {
		r.overtake(key, item)
	}
	r.delivered = items
	return nil
}

func readImage(r *bufio.Reader) (map[string]kv.Item, error) {
	header := make([]byte, len(imageHeader))
	if _, err := io.ReadFull(r, header); err != nil {
		return nil, err
	}
	if string(header) != imageHeader {
		return nil, fmt.Errorf("the snapshot begins with %q, expected %q: use the build and the engine that "+
			"have written it", header, imageHeader)
	}
	items := map[string]kv.Item{}
	for {
		var length uint32
		switch err := binary.Read(r, binary.BigEndian, &length); {
		case err == io.EOF: //nolint:errorlint // An error that wraps it is no end.
			return items, nil
		case err != nil:
			return nil, err
		case length > maxEntry:
			return nil, fmt.Errorf("a snapshot entry has %d bytes, expected at most %d", length, maxEntry)
		}
		entry := make([]byte, length)
		if _, err := io.ReadFull(r, entry); err != nil {
			return nil, fmt.Errorf("an entry of the snapshot: %w", err)
		}
		c := decode(string(entry))
		if !c.writes() {
			return nil, fmt.Errorf("the snapshot has the entry %.40q, expected a write", entry)
		}
		items[strings.Clone(c.key)] = c.item()
	}
}
