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
	"time"
	"unicode"

	"paxon/internal/durable"
)

const head = `{"paxonBenchFormat":1}`

// redrawTime is how long Open waits for another run, which may only read.
const redrawTime = 500 * time.Millisecond

// File is a journal. A nil File keeps nothing.
type File struct {
	path    string // It is "" after a call of unsaved.
	size    int64  // Up to the end of the last whole object.
	saved   map[string]json.RawMessage
	unsaved func(error)
	lock    *os.File // Nil for a file that cannot be written.
	foreign error
}

// Open reads or begins a journal, and calls Expect. It returns nil for the path "". No other run can open the
// journal until Close.
// If unsaved is not nil, the first failure to save goes to it and not to the caller, and ends the saving.
func Open(path string, unsaved func(error), settings map[string]any) (*File, error) {
	if path == "" {
		return nil, nil
	}
	f := &File{path: path, unsaved: unsaved}
	err := f.read()
	if err == nil {
		err = f.Expect(settings)
	}
	if err != nil {
		f.Close()
	}
	return f, err
}

func (f *File) read() error {
	if info, err := os.Stat(f.path); err != nil || info.Mode().IsRegular() {
		f.lock, _ = os.OpenFile(f.path, os.O_RDWR|os.O_CREATE, 0o666) // A failure shows in add.
	}
	for begun := time.Now(); f.lock != nil && errors.Is(durable.Lock(f.lock.Fd()), durable.ErrLocked); {
		if time.Sleep(redrawTime / 20); time.Since(begun) > redrawTime {
			return fmt.Errorf("%s is in use by another run: wait, or give --resume a new file", f.path)
		}
	}
	text, err := os.ReadFile(f.path)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	if bytes.HasPrefix(text, []byte("\ufeff")) {
		copy(text, "   ") // An editor's byte order mark. Blanks keep the offsets.
	}
	if begin := bytes.TrimSpace(text); !strings.HasPrefix(head, string(begin[:min(len(begin), len(head))])) {
		return fmt.Errorf("%s begins with %.30q: expected a file of --resume in format 1, or a new name",
			f.path, text)
	}
	if last := bytes.LastIndexByte(text, '\n') + 1; !json.Valid(text[last:]) {
		text = text[:last]
	}
	f.size = int64(len(bytes.TrimRightFunc(text, unicode.IsSpace)))
	for i, line := range slices.Collect(bytes.Lines(text)) {
		if err := json.Unmarshal(line, &f.saved); err != nil && len(bytes.TrimSpace(line)) > 0 {
			return fmt.Errorf("%s:%d: %w: expected JSON; delete that line", f.path, i+1, err)
		}
	}
	return nil
}

// Close frees the journal for other runs.
func (f *File) Close() {
	if f != nil {
		_ = f.lock.Close() // Nothing was written through it.
	}
}

// ForeignError says that a result is missing, which only another build or computer may add.
type ForeignError struct{ error }

// Expect saves settings by their names. It refuses those that an earlier run has saved with another value.
// Another "build" or "computer" may still read the results: see Once.
func (f *File) Expect(settings map[string]any) (err error) {
	var missing []string
	for _, name := range slices.Sorted(maps.Keys(settings)) {
		now := fmt.Sprint(settings[name])
		was, has, err := Saved[string](f, name)
		differs := fmt.Sprintf("was measured with %s %.200q, and this run has %.200q", name, was, now)
		switch {
		case err != nil:
			return err
		case !has:
			missing = append(missing, name)
		case was == now:
		case name == "build" || name == "computer":
			f.foreign = &ForeignError{fmt.Errorf("%s is unfinished, %s: any output is partial; finish it "+
				"with the same build and computer, or give --resume a new file", f.path, differs)}
		default:
			return fmt.Errorf("%s %s: expected the same, or a new file for --resume", f.path, differs)
		}
	}
	for _, name := range missing {
		if err == nil && f != nil && f.foreign == nil {
			_, err = Once(f, name, func() (string, error) { return fmt.Sprint(settings[name]), nil })
		}
	}
	return err
}

// Saved returns what an earlier run has saved under a key.
func Saved[T any](f *File, key string) (result T, has bool, err error) {
	if has = f != nil && f.saved[key] != nil; has {
		if err = json.Unmarshal(f.saved[key], &result); err != nil {
			err = fmt.Errorf("%s: %w: delete the line of %q", f.path, err, key)
		}
	}
	return result, has, err
}

// Once returns what is Saved. Otherwise it measures and fsyncs the result, or returns a *ForeignError.
func Once[T any](f *File, key string, measure func() (T, error)) (T, error) {
	result, has, err := Saved[T](f, key)
	if has {
		return result, err
	} else if f != nil && f.foreign != nil {
		return result, f.foreign
	}
	if result, err = measure(); err != nil || f == nil || f.path == "" {
		return result, err
	}
	line, err := json.Marshal(map[string]T{key: result})
	if err == nil {
		err = f.add("\n" + string(line))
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
		_, err = file.WriteAt([]byte(line+"\n"), f.size)
	}
	if err = errors.Join(err, file.Sync(), file.Close()); err == nil {
		f.size += int64(len(line))
	}
	return err
}
