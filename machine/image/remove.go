package image

import (
	"errors"
	"os"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/internal/durable"
)

// shrinkBytes is how much of a removed file is freed in one step.
const shrinkBytes = 16 << 20

// remove removes files durably.
func (s *Store) remove(files []*file) (err error) {
	if len(files) == 0 {
		return nil
	}
	for _, f := range files {
		err = errors.Join(err, s.unlink(f))
	}
	return errors.Join(err, durable.SyncDir(s.fs, s.dir))
}

// unlink removes the name of a file. The room of a large file is freed in the background.
func (s *Store) unlink(f *file) error {
	if info, err := s.fs.Stat(f.path); canShrink && err == nil && info.Size() > shrinkBytes {
		if held, err := s.fs.OpenReadWrite(f.path, vfs.WriteCategoryUnspecified); err == nil {
			defer func() { go s.free(f, held) }()
		}
	}
	if err := s.fs.Remove(f.path); !errors.Is(err, os.ErrNotExist) {
		return err
	}
	return nil
}

// free shrinks a file without a name, once its readers have ended. Gigabytes that are freed at once make one
// long commit of the file system's journal, and other fsyncs wait for that.
func (s *Store) free(f *file, held vfs.File) {
	defer held.Close() //nolint:errcheck // It frees the rest.
	f.readers.Wait()
	for {
		begun := time.Now()
		if !shrink(held) || held.Sync() != nil || s.sleep(time.Since(begun)) != nil {
			return
		}
	}
}
