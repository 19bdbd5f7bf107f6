package output

import (
	"crypto/rand"
	"errors"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// Modes of files. The umask narrows them.
const (
	Public  fs.FileMode = 0o666
	Private fs.FileMode = 0o600
)

// Write makes what write writes the content of a file. A name that cannot be written fails before write runs.
func Write(name string, mode fs.FileMode, write func(io.Writer) error) error {
	f, err := Begin(name, mode)
	if err != nil {
		return err
	}
	defer f.Discard()
	if err := write(f); err != nil {
		return err
	}
	return f.Keep()
}

// Content is a file for WriteAll.
type Content struct {
	Bytes []byte
	Mode  fs.FileMode
	// New makes the name fail with fs.ErrExist if it is taken.
	New bool
	// Exact gives the file its Mode, whatever the umask and the older file allow.
	Exact bool
	// OwnerOf, unless it is nil, is a file whose owner and group this one gets.
	OwnerOf fs.FileInfo
}

// Below returns public files of a directory, for WriteAll. Their names have slashes.
func Below(dir string, files map[string][]byte) map[string]Content {
	all := map[string]Content{}
	for name, content := range files {
		all[filepath.Join(dir, filepath.FromSlash(name))] = Content{Bytes: content, Mode: Public}
	}
	return all
}

// WriteBytes is Write for content in memory.
func WriteBytes(name string, mode fs.FileMode, content []byte) error {
	return WriteAll(map[string]Content{name: {Bytes: content, Mode: mode}})
}

// WriteAll writes files that belong together. None appears or changes before all are on the disk. A file that
// may be written but not replaced is overwritten in place, after the others.
func WriteAll(contents map[string]Content) error {
	var files []*File
	var inPlace []string
	defer func() {
		for _, f := range files {
			f.Discard()
		}
	}()
	for _, name := range slices.Sorted(maps.Keys(contents)) {
		f, err := Begin(name, contents[name].Mode)
		if contents[name].goesInPlace(name, err) {
			inPlace = append(inPlace, name)
			continue
		} else if err != nil {
			return err
		}
		files = append(files, f)
		if err := f.fill(contents[name]); err != nil {
			return err
		}
	}
	for _, f := range files {
		if err := f.place(); contents[f.name].goesInPlace(f.name, err) {
			inPlace = append(inPlace, f.name)
		} else if err != nil {
			return err
		}
	}
	for _, name := range inPlace {
		if err := contents[name].overwrite(name); err != nil {
			return err
		}
	}
	return nil
}

// fill writes all of a file, and finishes it.
func (f *File) fill(c Content) error {
	f.exclusive = c.New
	if c.OwnerOf != nil && f.temp != "" {
		if err := chownLike(f.file, c.OwnerOf); err != nil {
			return f.wrong("chown", err)
		}
	}
	if c.Exact && f.temp != "" {
		if err := f.file.Chmod(c.Mode); err != nil {
			return f.wrong("chmod", err)
		}
	}
	if _, err := f.Write(c.Bytes); err != nil {
		return err
	}
	return f.finish()
}

// File is a file that is being written. It ends by Keep, SetAside or Discard.
type File struct {
	name      string // As the user gave it, for errors.
	target    string // The name that is no symbolic link.
	temp      string // Empty for a stream, and once the file is kept or discarded.
	exclusive bool   // It must not replace a file.
	file      *os.File
	failed    error // Of the first write that has failed.
}

// Begin begins a file. The error is an *fs.PathError with that name.
func Begin(name string, mode fs.FileMode) (*File, error) {
	f := &File{name: name}
	if err := f.open(mode); err != nil {
		return nil, f.wrong("open", err)
	}
	return f, nil
}

func (f *File) open(mode fs.FileMode) (err error) {
	// The system follows the links first, because it may forbid one that another user has made.
	old, err := os.Stat(f.name)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if f.target, err = resolve(f.name); err != nil {
		return err
	}
	if fd, own, is := descriptor(f.target); own {
		f.file, err = duplicate(fd, f.name)
		return err
	} else if is || old != nil && !old.Mode().IsRegular() {
		f.file, err = os.OpenFile(f.name, os.O_WRONLY|os.O_APPEND, 0)
		return err
	}
	if old != nil {
		mode &= old.Mode().Perm()
	}
	f.temp = tempPrefix(f.target) + rand.Text() + tempSuffix
	f.file, err = os.OpenFile(f.temp, os.O_RDWR|os.O_CREATE|os.O_EXCL, mode)
	return err
}

const tempSuffix = ".partial"

// tempPrefix begins the paths of the temporary files for a target. They stay below the longest name.
func tempPrefix(target string) string {
	dir, base := filepath.Split(target)
	return dir + "." + strings.ToValidUTF8(base[:min(len(base), 200)], "") + "-"
}

// wrong returns an error with the user's name of the file, in place of the temporary one. Nil stays nil.
func (f *File) wrong(operation string, err error) error {
	if err == nil {
		return nil
	}
	if inner, ok := errors.AsType[*fs.PathError](err); ok {
		err = inner.Err
	} else if inner, ok := errors.AsType[*os.LinkError](err); ok {
		err = inner.Err
	}
	return &fs.PathError{Op: operation, Path: f.name, Err: err}
}

// Write adds to the file. After an error, Keep fails too.
func (f *File) Write(p []byte) (int, error) {
	n, err := f.file.Write(p)
	if err = f.wrong("write", err); f.failed == nil {
		f.failed = err
	}
	return n, err
}

// ReadAt reads what was written. It fails for a stream.
func (f *File) ReadAt(p []byte, offset int64) (int, error) { return f.file.ReadAt(p, offset) }

// Keep fsyncs the file, and gives it its name.
func (f *File) Keep() error {
	if err := f.finish(); err != nil {
		return err
	}
	return f.place()
}

// SetAside keeps a file that cannot be completed, under a new and visible name beside its own. It returns
// that name, which is empty for a stream.
func (f *File) SetAside() (name string, err error) {
	if f.temp != "" {
		dir, base := filepath.Split(f.temp)
		name = dir + strings.TrimLeft(base, ".")
		f.target = name
	}
	return name, f.Keep()
}

// finish makes the content durable, and closes the file.
func (f *File) finish() error {
	err := f.failed
	if err == nil && f.temp != "" {
		err = f.file.Sync()
	}
	return f.wrong("write", errors.Join(err, f.file.Close()))
}

// place gives a finished file its name.
func (f *File) place() error {
	if f.temp == "" {
		return nil
	}
	place := os.Rename
	if f.exclusive {
		place = os.Link
	}
	if err := place(f.temp, f.target); err != nil {
		return f.wrong("write", err)
	}
	f.Discard()
	dir, _ := filepath.Split(f.target)
	return f.wrong("fsync the directory of", syncDir(dir+"."))
}

// Discard removes the file, unless it was kept. It may be called again.
func (f *File) Discard() {
	_ = f.file.Close() // It may be closed.
	if f.temp != "" {
		_ = os.Remove(f.temp) // It may be renamed.
		f.temp = ""
	}
}

// RemoveAbandoned removes the temporary files of a name that nobody has written to for so long. A writer that
// goes on after all fails, and leaves the name as it is. Files that cannot be removed stay.
func RemoveAbandoned(name string, idle time.Duration) {
	target, err := resolve(name)
	if err != nil {
		return
	}
	dir, prefix := filepath.Split(tempPrefix(target))
	entries, _ := os.ReadDir(dir + ".") // Writing reports a directory that is wrong.
	for _, e := range entries {
		rest, ours := strings.CutPrefix(e.Name(), prefix)
		if !ours || !strings.HasSuffix(rest, tempSuffix) || strings.Contains(rest, "-") {
			continue
		}
		if info, err := e.Info(); err == nil && time.Since(info.ModTime()) > idle {
			_ = os.Remove(dir + e.Name()) // Another run may have removed it.
		}
	}
}
