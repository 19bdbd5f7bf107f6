package durable

import (
	"errors"
	"io"
	"os"
	"path"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/internal/dirs"
)

// TempSuffix ends the name of a file that is being written, or whose writing a crash has interrupted.
const TempSuffix = ".tmp"

// Replace makes content the file at path, durably when it returns. A crash or a failure leaves the old file
// or the new one. A crash may also leave a file whose name ends in TempSuffix.
func Replace(fs vfs.FS, path string, content []byte) error {
	return ReplaceBy(fs, path, writing(content))
}

// ReplaceBy is Replace for content that write writes.
func ReplaceBy(fs vfs.FS, path string, write func(io.Writer) error) error {
	return replace(pebbleFS{fs}, path, write)
}

// ReplaceIn is Replace for a file below an open directory. Its name has slashes.
func ReplaceIn(root *os.Root, name string, content []byte) error {
	return replace(rootFS{root, dirs.Undelegated(root.Name())}, name, writing(content))
}

// SwapIn is ReplaceIn without the fsync of the directory, and with a further flag of os.OpenFile. Until
// SyncDirIn, a crash may undo it.
func SwapIn(root *os.Root, name string, flag int, content []byte) error {
	return swap(rootFS{root, flag}, name, writing(content))
}

// MakeDir makes dir and the missing directories above it, durably. Only the owner may enter a new dir,
// whatever the umask is. A directory that exists keeps its permissions.
func MakeDir(fs vfs.FS, dir string) error {
	if trimmed := strings.TrimRight(dir, "/"); trimmed != "" {
		dir = trimmed // Otherwise dir would be its own parent.
	}
	return makeDir(fs, dir, 0o700)
}

func makeDir(fs vfs.FS, dir string, mode os.FileMode) error {
	parent := fs.PathDir(dir)
	if _, err := fs.Stat(dir); errors.Is(err, os.ErrNotExist) && parent != dir {
		if err := makeDir(fs, parent, 0o755); err != nil {
			return err
		}
	}
	if err := fs.MkdirAll(dir, mode); err != nil || parent == dir {
		return err
	}
	return SyncDir(fs, parent)
}

// SyncDir makes durable which files dir has.
func SyncDir(fs vfs.FS, dir string) error { return syncDir(pebbleFS{fs}, dir) }

// SyncDirIn is SyncDir for a directory below an open one, or that one itself: ".".
func SyncDirIn(root *os.Root, dir string) error { return syncDir(rootFS{Root: root}, dir) }

func writing(content []byte) func(io.Writer) error {
	return func(w io.Writer) error {
		_, err := w.Write(content)
		return err
	}
}

func replace(fs fileSystem, path string, write func(io.Writer) error) error {
	if err := swap(fs, path, write); err != nil {
		return err
	}
	return syncDir(fs, fs.PathDir(path))
}

func swap(fs fileSystem, path string, write func(io.Writer) error) error {
	temp := path + TempSuffix
	f, err := fs.create(temp)
	if err != nil {
		return err
	}
	err = write(f)
	if err == nil {
		err = f.Sync()
	}
	if closeErr := f.Close(); err == nil {
		err = closeErr
	}
	if err == nil {
		err = fs.Rename(temp, path)
	}
	if err != nil {
		_ = fs.Remove(temp) // If it stays, the next replacement overwrites it.
	}
	return err
}

func syncDir(fs fileSystem, dir string) error {
	d, err := fs.openDir(dir)
	if err != nil {
		return err
	}
	err = d.Sync()
	if closeErr := d.Close(); err == nil {
		err = closeErr
	}
	return err
}

// fileSystem is what it takes to replace a file.
type fileSystem interface {
	create(path string) (file, error)
	openDir(dir string) (file, error)
	Rename(from, to string) error
	Remove(path string) error
	PathDir(path string) string
}

type file interface {
	io.WriteCloser
	Sync() error
}

type pebbleFS struct{ vfs.FS }

func (fs pebbleFS) create(path string) (file, error) {
	return fs.Create(path, vfs.WriteCategoryUnspecified)
}

func (fs pebbleFS) openDir(dir string) (file, error) { return fs.OpenDir(dir) }

type rootFS struct {
	*os.Root
	flag int
}

func (fs rootFS) create(name string) (file, error) {
	return fs.OpenFile(name, os.O_RDWR|os.O_CREATE|os.O_TRUNC|fs.flag, 0o666)
}

func (fs rootFS) openDir(dir string) (file, error) { return fs.Open(dir) }
func (rootFS) PathDir(name string) string          { return path.Dir(name) }
