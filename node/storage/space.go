package storage

import (
	"errors"
	"io/fs"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// Space is the room that a directory takes and has left, in bytes.
type Space struct {
	// Used is the size of all files in the directory and below it, spare segments and images included.
	Used int64
	// Free is what the process may still write to the file system, and Size the size of that. The reserve of
	// the log is not free. Both are 0 if the file system does not tell them.
	Free, Size uint64
}

// Space measures the directory. It blocks while the disk does, and is safe for concurrent use.
func (s *Storage) Space() (Space, error) {
	used, err := bytesBelow(s.fs, s.dir)
	if err != nil {
		return Space{}, err
	}
	usage, err := s.fs.GetDiskUsage(s.dir)
	if err != nil && !errors.Is(err, vfs.ErrUnsupported) {
		return Space{}, err
	}
	kept := min(uint64(s.kept.Load()), usage.AvailBytes)
	return Space{Used: used, Free: usage.AvailBytes - kept, Size: usage.TotalBytes}, nil
}

// bytesBelow returns the size of a file, or of all files in a directory. A file that is removed meanwhile has
// none. Neither has a directory of another user, such as lost+found.
func bytesBelow(files vfs.FS, path string) (total int64, err error) {
	defer func() {
		if errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrPermission) {
			err = nil
		}
	}()
	info, err := files.Stat(path)
	if err != nil {
		return 0, err
	}
	if !info.IsDir() {
		return info.Size(), nil
	}
	names, err := files.List(path)
	for _, name := range names {
		size, err := bytesBelow(files, files.PathJoin(path, name))
		if err != nil {
			return 0, err
		}
		total += size
	}
	return total, err
}
