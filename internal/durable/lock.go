package durable

import (
	"errors"
	"fmt"
	"io"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// ErrLocked reports that a file is locked already. It comes with the error of the system.
var ErrLocked = errors.New("locked")

// LockFile locks the file at path until the lock is closed. It makes the file if it is missing. The error
// is ErrLocked if the file is locked already, by this program or another one, and under whatever path.
func LockFile(fs vfs.FS, path string) (io.Closer, error) {
	f, err := fs.OpenReadWrite(path, vfs.WriteCategoryUnspecified)
	if err != nil {
		return nil, err
	}
	if f.Fd() != vfs.InvalidFd && locks {
		if err := Lock(f.Fd()); err != nil {
			return nil, errors.Join(err, f.Close())
		}
		return f, nil
	}
	if err := f.Close(); err != nil { // The file system has locks of its own.
		return nil, err
	}
	lock, err := fs.Lock(path)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrLocked, err)
	}
	return lock, nil
}
