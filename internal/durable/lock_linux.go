package durable

import (
	"io"

	"golang.org/x/sys/unix"
)

// lockRecord takes a lock that excludes programs which lock the file by F_SETLK, as older builds do.
func lockRecord(fd uintptr) error {
	return unix.FcntlFlock(fd, unix.F_OFD_SETLK, &unix.Flock_t{Type: unix.F_WRLCK, Whence: io.SeekStart})
}
