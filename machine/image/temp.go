package image

import (
	"cmp"
	"crypto/rand"
	"fmt"
	"syscall"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/internal/durable"
	"paxon/internal/wait"
)

// temp is a file that is being written. Its first error stays.
type temp struct {
	store   *Store
	path    string   // Empty once the file is renamed or removed.
	file    vfs.File // Nil if it is not open.
	size    int64
	written int64 // Up to here the write-back has begun.
	err     error
}

// newTemp makes a file. Its name is random, because a writer may outlive its Store.
func (s *Store) newTemp() *temp {
	t := &temp{store: s, path: s.path(rand.Text() + durable.TempSuffix), err: wait.Cause(s.open)}
	if t.err == nil {
		t.file, t.err = s.fs.Create(t.path, vfs.WriteCategoryUnspecified)
	}
	return t
}

// Write implements io.Writer, but may change p. It keeps few pages dirty: an fsync of the log may have to
// wait for these.
func (t *temp) Write(p []byte) (n int, err error) {
	if t.err = cmp.Or(t.err, wait.Cause(t.store.open)); t.err != nil {
		return 0, t.err
	}
	n, t.err = t.file.Write(p)
	t.size += int64(n)
	// The last page is left out, or the next write would wait for it.
	if whole := t.size / contentBytes * contentBytes; t.err == nil && whole > t.written {
		t.written = whole
		if _, t.err = t.file.SyncTo(whole); t.err == nil {
			t.err = t.leaveRoom()
		}
	}
	return n, t.err
}

// reserveBytes is the room that a large image leaves to the log, where a full disk stops the process.
const reserveBytes = 64 << 20

// leaveRoom fails if the disk is nearly full. A small image needs only its own size to be left, because it
// lets the history go. A file system that does not tell its room counts as large.
func (t *temp) leaveRoom() error {
	least := uint64(min(t.size, reserveBytes))
	if usage, err := t.store.fs.GetDiskUsage(t.store.dir); err == nil && usage.AvailBytes < least {
		return fmt.Errorf("%d bytes are free after %d of the snapshot, expected %d for the log: %w",
			usage.AvailBytes, t.size, least, syscall.ENOSPC)
	}
	return nil
}

// finish makes the content durable, and closes the file.
func (t *temp) finish() error {
	f := t.file
	t.file = nil
	return cmp.Or(f.Sync(), f.Close())
}

// rename gives a finished file its name, durably.
func (t *temp) rename(path string) error {
	if err := t.store.fs.Rename(t.path, path); err != nil {
		return err
	}
	t.path = ""
	return durable.SyncDir(t.store.fs, t.store.dir)
}

// discard removes the file, unless it was renamed. After a failure the next Open removes it.
func (t *temp) discard() {
	if t.file != nil {
		_ = t.file.Close()
	}
	if t.path != "" {
		_ = t.store.unlink(&file{path: t.path})
	}
	t.file, t.path = nil, ""
}
