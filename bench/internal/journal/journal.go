package journal

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
)

const head = `{"paxonBenchFormat":1}` + "\n"

// File is a journal. A nil File keeps nothing.
type File struct {
	path    string // It is "" after a call of unsaved.
	size    int64  // Of the whole lines.
	saved   map[string]json.RawMessage
	unsaved func(error)
}

// Open reads or begins a journal, and calls Expect. It returns nil for the path "".
// If unsaved is not nil, the first failure to save goes to it and not to the caller, and ends the saving.
func Open(path string, unsaved func(error), settings map[string]any) (*File, error) {
	if path == "" {
		return nil, nil
	}
	text, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return nil, err
	}
	if !strings.HasPrefix(head, string(text[:min(len(text), len(head))])) {
		return nil, fmt.Errorf("%s begins with %.30q: expected a file of --resume in format 1, or a new name",
			path, text)
	}
	text = text[:bytes.LastIndexByte(text, '\n')+1]
	f := &File{path: path, size: int64(len(text)), unsaved: unsaved}
	for i, line := range slices.Collect(bytes.Lines(text)) {
		if err := json.Unmarshal(line, &f.saved); err != nil {
			return nil, fmt.Errorf("%s:%d: %w: expected JSON; delete that line", path, i+1, err)
		}
	}
	err = f.Expect(settings)
	return f, err
}

// Expect saves settings by their names. It refuses those that an earlier run has saved with another value.
func (f *File) Expect(settings map[string]any) error {
	for _, name := range slices.Sorted(maps.Keys(settings)) {
		now := fmt.Sprint(settings[name])
		was, err := Once(f, name, func() (string, error) { return now, nil })
		if err != nil {
			return err
		}
		if was != now {
			return fmt.Errorf("%s was measured with %s %.200q, and this run has %.200q: expected the same "+
				"build and settings, or a new file for --resume", f.path, name, was, now)
		}
	}
	return nil
}

// Once returns what an earlier run has saved under a key. Otherwise it measures, and fsyncs the result.
func Once[T any](f *File, key string, measure func() (T, error)) (result T, err error) {
	if f != nil && f.saved[key] != nil {
		if err = json.Unmarshal(f.saved[key], &result); err != nil {
			err = fmt.Errorf("%s: %w: delete the line of %q", f.path, err, key)
		}
		return result, err
	}
	if result, err = measure(); err != nil || f == nil || f.path == "" {
		return result, err
	}
	line, err := json.Marshal(map[string]T{key: result})
	if err == nil {
		err = f.add(string(line) + "\n")
	}
	if err != nil && f.unsaved != nil {
		f.unsaved(err)
		f.path, err = "", nil
	}
	return result, err
}

// add writes a line after the last whole one.
func (f *File) add(line string) error {
	if f.size == 0 {
		line = head + line
	}
	file, err := os.OpenFile(f.path, os.O_WRONLY|os.O_CREATE, 0o666)
	if err != nil {
		return err
	}
	if err = file.Truncate(f.size); err == nil {
		_, err = file.WriteAt([]byte(line), f.size)
	}
	if err = errors.Join(err, file.Sync(), file.Close()); err == nil {
		f.size += int64(len(line))
	}
	return err
}
