package replica

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"time"

	"paxon/process"
	"paxon/register"
)

// writeDelay is how long a record stays in the memory of the process. The kernel keeps all that was written
// when a process is killed, so only this delay gives a kill the effect of a power cut.
const writeDelay = 3 * time.Millisecond

// record is a line of the file: a start of the process, or the copy of an entry.
type record struct {
	Start         process.Incarnation `json:",omitzero"`
	Entry         uint64              `json:",omitzero"`
	Read, Written register.Round      `json:",omitzero"`
	Value         string              `json:",omitzero"`
	Permitted     bool                `json:",omitzero"`
}

// store is the stable storage of a process: a file that grows by a line of JSON for each record.
type store struct {
	file        *os.File
	clock       process.Clock
	incarnation process.Incarnation
	survived    map[uint64]register.Copy
	err         error // The first failure. No record is durable after it.
}

// openStore reads the file, and makes the next incarnation durable.
func openStore(name string, clock process.Clock) (*store, error) {
	file, err := os.OpenFile(name, os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o644)
	if err != nil {
		return nil, err
	}
	s := &store{file: file, clock: clock, survived: map[uint64]register.Copy{}}
	if s.err = s.retrieve(); s.err == nil {
		s.incarnation++
		s.force(record{Start: s.incarnation})
	}
	if s.err != nil {
		return nil, errors.Join(s.err, file.Close())
	}
	return s, nil
}

func (s *store) retrieve() error {
	text, err := io.ReadAll(s.file)
	if err != nil {
		return err
	}
	whole := text[:bytes.LastIndexByte(text, '\n')+1] // A crash may have torn the last line.
	for line := range bytes.Lines(whole) {
		var r record
		if err := json.Unmarshal(line, &r); err != nil {
			return fmt.Errorf("%s has the line %.40q: expected a record; remove the files of all servers "+
				"to begin anew", s.file.Name(), line)
		}
		if s.incarnation = max(s.incarnation, r.Start); r.Entry > 0 {
			s.survived[r.Entry] = register.Copy{
				Read: r.Read, Written: r.Written, Value: register.Value(r.Value), Permitted: r.Permitted,
			}
		}
	}
	return s.file.Truncate(int64(len(whole)))
}

func (s *store) force(r record) {
	if s.err == nil {
		s.err = json.NewEncoder(s.file).Encode(r)
	}
	if s.err == nil {
		s.err = s.file.Sync()
	}
}

func (s *store) Put(_ process.Space, key uint64, r process.Record, done func()) {
	c := r.(register.Copy)
	s.clock.After(writeDelay, func() {
		s.force(record{0, key, c.Read, c.Written, string(c.Value), c.Permitted})
		if s.err == nil && done != nil {
			done()
		}
	})
}

func (*store) Forget(process.Space, uint64) {}

func (s *store) Stored(_ process.Space, yield func(key uint64, r process.Record) bool) {
	for _, key := range slices.Sorted(maps.Keys(s.survived)) {
		if !yield(key, s.survived[key]) {
			return
		}
	}
}
