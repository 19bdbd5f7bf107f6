package memory

import (
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/internal/dirs"
	"paxon/internal/durable"
)

// Format makes a set of empty segments in a directory, which it creates if necessary. It writes every page,
// so a full file system is an error here and not a SIGBUS later. The error is a *FormattedError if the
// directory has a segment already. After any other error it has none.
//
// Format refuses a directory of another user, who could read and replace the segments. For root it refuses
// only one that anybody could have planted, as in /dev/shm.
func Format(dir string, l Layout) error { return FormatFor(0, dir, l) }

// FormatFor is Format for the processes of a user. If root calls it, that user may own the directory
// anywhere. The segments belong to the caller.
func FormatFor(user int, dir string, l Layout) (err error) {
	if err := errors.Join(Supported(), l.check()); err != nil {
		return err
	}
	if err := claim(dir, os.Geteuid(), user); err != nil {
		return err
	}
	lock, err := durable.LockFile(vfs.Default, filepath.Join(dir, formatLock))
	if err != nil {
		return fmt.Errorf("%s cannot be formatted now: %w", dir, err)
	}
	defer func() { err = errors.Join(err, lock.Close()) }()
	for number := 1; number <= MaxSegments; number++ {
		if _, err := os.Lstat(segmentPath(dir, number)); err == nil {
			return &FormattedError{dir}
		}
	}
	h := header{Format: formatVersion, Layout: l, Name: rand.Text(), Boot: boot()}
	for h.Number = 1; h.Number <= l.Segments && err == nil; h.Number++ {
		err = writeEmpty(segmentPath(dir, h.Number)+".new", h)
	}
	for number := 1; number <= l.Segments; number++ {
		if path := segmentPath(dir, number); err == nil {
			err = os.Rename(path+".new", path)
		} else {
			_ = os.Remove(path + ".new") // It may not exist.
		}
	}
	return err
}

// formatLock is the file that Format locks.
const formatLock = "format.lock"

// claim makes the directory if it is missing, and checks that the caller may format it for a user.
func claim(dir string, caller, user int) error {
	check := dirs.CheckPlanted
	if caller != 0 {
		check, user = dirs.CheckOwner, caller
	}
	if err := check(dir, user); err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	if err := check(dir, user); err != nil { // Another user may have been quicker.
		return err
	}
	lock := filepath.Join(dir, formatLock)
	if info, err := os.Lstat(lock); err == nil && !info.Mode().IsRegular() {
		return fmt.Errorf("%s is a link or a special file, expected a plain file or none: remove it", lock)
	}
	return nil
}

func segmentPath(dir string, number int) string {
	return filepath.Join(dir, "segment"+strconv.Itoa(number))
}

func writeEmpty(path string, h header) error {
	line, err := h.encode()
	if err != nil {
		return err
	}
	_ = os.Remove(path) // A killed Format may have left it. If it stays, O_EXCL fails, and follows no link.
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o660)
	if err != nil {
		return err
	}
	_, err = f.Write(line)
	zeros := make([]byte, 1<<20)
	for left := headerSize + h.Size - uint64(len(line)); left > 0 && err == nil; {
		n := min(left, uint64(len(zeros)))
		_, err = f.Write(zeros[:n])
		left -= n
	}
	if err = errors.Join(err, f.Close()); err != nil {
		return fmt.Errorf("%d segments of %d bytes cannot be made: %w", h.Segments, h.Size, err)
	}
	return nil
}
