package journal

import (
	"bytes"
	"encoding/gob"
	"encoding/json"
	"io"

	"paxon/history/journals"
	"paxon/machine"
)

// journal is either machine.
type journal interface {
	machine.Machine
	io.Closer
	content() *memory
}

// memory is the machine in memory.
type memory struct {
	entries  []journals.Entry // They never change, so images and replies share them.
	state    journals.State
	restored bool
	padding  int // Bytes that make each image longer.
}

// image is the content of an image.
type image struct {
	Padding []byte
	Entries []journals.Entry
}

func (m *memory) content() *memory { return m }

func (*memory) Close() error { return nil }

func (m *memory) add(e journals.Entry) { m.entries, m.state = append(m.entries, e), m.state.Append(e) }

// Apply appends a command without its trailing spaces.
func (m *memory) Apply(c machine.Command) []byte {
	value := string(bytes.TrimRight(c.Bytes, " "))
	m.add(journals.Entry{At: c.At, Value: value, Time: c.Time.UnixMicro(), Version: c.Version, Term: c.Term})
	return encode(m.state)
}

func (m *memory) Snapshot() (machine.Image, error) {
	fixed := image{make([]byte, m.padding), m.entries}
	return func(w io.Writer) error { return gob.NewEncoder(w).Encode(fixed) }, nil
}

func (m *memory) Restore(r io.Reader) error {
	*m = memory{restored: true, padding: m.padding}
	var read image
	if err := gob.NewDecoder(r).Decode(&read); err != nil {
		return err
	}
	for _, e := range read.Entries {
		m.add(e)
	}
	return nil
}

func encode[T journals.State | journals.Entry | Reply](value T) []byte {
	text, _ := json.Marshal(value) // Strings and numbers never fail.
	return text
}
