package server

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"sync"

	"paxon/examples/etcd/store"
	"paxon/machine"
)

// journal writes the applied commands, each as a line of JSON. It has no buffer, so it outlasts a kill.
type journal struct {
	file    *os.File // Nil without Config.Journal.
	err     error    // That of the first write that has failed.
	closing sync.Once
}

func (j *journal) open(name string, s *store.Store) (err error) {
	if name == "" {
		return nil
	}
	if j.file, err = os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600); err != nil {
		return fmt.Errorf("%w: expected a new file at each start", err)
	}
	lines := json.NewEncoder(j.file)
	s.OnApply = func(c machine.Command) {
		if j.err == nil {
			j.err = lines.Encode(c)
		}
	}
	return nil
}

// close returns the first error of the file. The replica must have stopped.
func (j *journal) close() error {
	if j.file != nil {
		j.closing.Do(func() { j.err = cmp.Or(j.err, j.file.Close()) })
	}
	return j.err
}

// ReadJournal returns the commands in a file of Config.Journal. Those that the process has got in an image
// are missing. So is a last one that it was writing at a kill, which it has not applied.
func ReadJournal(name string) ([]machine.Command, error) {
	text, err := os.ReadFile(name)
	if err != nil {
		return nil, err
	}
	var commands []machine.Command
	for line := range bytes.Lines(text[:bytes.LastIndexByte(text, '\n')+1]) {
		var c machine.Command
		if err := json.Unmarshal(line, &c); err != nil {
			return nil, fmt.Errorf("%s:%d: expected a command: %w", name, len(commands)+1, err)
		}
		commands = append(commands, c)
	}
	return commands, nil
}
