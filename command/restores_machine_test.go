package command_test

import (
	"encoding/json"
	"errors"
	"io"
	"os"
	"slices"
	"strings"
	"sync"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/internal/durable"
	"paxon/machine"
	"paxon/tob"
)

// entry is a write at its position. A payload is a word, and spaces that fill the history.
type entry struct {
	At   tob.Position
	Word string
}

func entryOf(at tob.Position, payload []byte) entry {
	return entry{at, strings.Clone(strings.TrimSpace(string(payload)))}
}

// list is a machine that keeps each command. So a lost, a repeated and a moved command all show.
type list struct {
	mu      sync.Mutex
	entries []entry
}

func (l *list) all() []entry {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clone(l.entries)
}

func (l *list) replace(entries []entry) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.entries = entries
}

func (l *list) Apply(c machine.Command) []byte {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.entries = append(l.entries, entryOf(c.At, c.Bytes))
	return nil
}

func (l *list) Snapshot() (machine.Snapshot, error) {
	entries := l.all()
	return func(w io.Writer) error { return json.NewEncoder(w).Encode(entries) }, nil
}

func (l *list) Restore(r io.Reader) error {
	var entries []entry
	err := json.NewDecoder(r).Decode(&entries)
	l.replace(entries)
	return err
}

// storedList is a Durable list. Sync writes it to one file.
type storedList struct {
	*list
	files vfs.FS

	writing sync.Mutex
	written stored
}

type stored struct {
	Entries []entry
	Mark    []byte
}

const storedName = "list.json"

func (s *storedList) Open() ([]byte, error) {
	f, err := s.files.Open(storedName)
	if errors.Is(err, os.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	defer f.Close()
	err = json.NewDecoder(f).Decode(&s.written)
	s.replace(s.written.Entries)
	return s.written.Mark, err
}

func (s *storedList) ApplyAll(b *machine.Batch) {
	for b.Next() {
		b.Return(s.Apply(b.Command()))
	}
	s.writing.Lock()
	defer s.writing.Unlock()
	s.written = stored{s.all(), b.Mark()}
}

func (s *storedList) Sync() error {
	s.writing.Lock()
	written := s.written
	s.writing.Unlock()
	return durable.ReplaceBy(s.files, storedName, func(w io.Writer) error {
		return json.NewEncoder(w).Encode(written)
	})
}
