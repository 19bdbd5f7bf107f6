package storage

import (
	"errors"
	"os"

	"github.com/cockroachdb/pebble/v2/vfs"
	"golang.org/x/sys/unix"
)

// writeBack writes a range of a file from the page cache to the disk, and notes each piece as progress. It
// makes nothing durable, so an fsync must follow.
func writeBack(f vfs.File, from, to int64, p *progress) error {
	fd := f.Fd()
	if fd == vfs.InvalidFd || bypassesCache(fd) {
		return nil
	}
	return inPieces(from, to, p, func(at int64, flags int) error {
		return unix.SyncFileRange(int(fd), at, flushBytes, flags)
	})
}

// bypassesCache reports whether the writes to a file bypass the page cache.
func bypassesCache(fd uintptr) bool {
	flags, err := unix.FcntlInt(fd, unix.F_GETFL, 0)
	return err == nil && flags&unix.O_DIRECT != 0
}

// inPieces is writeBack with syncPiece as sync_file_range(2). It hands all pieces to the disk before it
// awaits the first, so a fast disk works on them side by side.
//
// Linux reports a failed write only once, to the first call that waits for it. The fsync would then succeed,
// so the error must be returned here.
func inPieces(from, to int64, p *progress, syncPiece func(at int64, flags int) error) error {
	from -= from % pageBytes // No page belongs to two pieces.
	for _, flags := range []int{unix.SYNC_FILE_RANGE_WRITE, unix.SYNC_FILE_RANGE_WAIT_BEFORE} {
		for at := from; at < to; at += flushBytes {
			err := syncPiece(at, flags)
			if lacksSyncRange(err, flags) {
				return nil // The fsync writes the rest.
			}
			if err != nil {
				return os.NewSyscallError("sync_file_range", err)
			}
			p.note()
		}
	}
	return nil
}

// lacksSyncRange reports whether an error says that the kernel or a sandbox does not offer the call. Of a
// call that has waited, any error but ENOSYS could be that of a write.
func lacksSyncRange(err error, flags int) bool {
	if flags == unix.SYNC_FILE_RANGE_WAIT_BEFORE {
		return errors.Is(err, unix.ENOSYS)
	}
	return errors.Is(err, errors.ErrUnsupported) || errors.Is(err, unix.EPERM) || errors.Is(err, unix.EINVAL)
}
