//go:build unix

package output

import (
	"errors"
	"io/fs"
	"os"
	"syscall"

	"golang.org/x/sys/unix"
)

// duplicate opens a descriptor again. Both share one offset, so neither overwrites what the other wrote.
func duplicate(fd int, name string) (*os.File, error) {
	second, err := unix.FcntlInt(uintptr(fd), unix.F_DUPFD_CLOEXEC, 0)
	if err != nil {
		return nil, err
	}
	return os.NewFile(uintptr(second), name), nil
}

// chownLike gives a file the owner and the group of another one.
func chownLike(f *os.File, other fs.FileInfo) error {
	of := other.Sys().(*syscall.Stat_t)
	return f.Chown(int(of.Uid), int(of.Gid))
}

// syncDir makes a rename durable, if the user may read the directory and the file system has that fsync.
func syncDir(dir string) error {
	d, err := os.Open(dir)
	if err == nil {
		err = errors.Join(d.Sync(), d.Close())
	}
	if errors.Is(err, fs.ErrPermission) || errors.Is(err, unix.EINVAL) ||
		errors.Is(err, errors.ErrUnsupported) {
		return nil
	}
	return err
}

// TakeTurn waits until no other caller has the turn for a directory. It is for a command that reads files and
// writes them anew. Nothing waits if the directory is missing, or its file system has no locks.
func TakeTurn(dir string) (end func()) {
	d, err := os.Open(dir)
	if err != nil {
		return func() {}
	}
	for again := true; again; {
		again = errors.Is(unix.Flock(int(d.Fd()), unix.LOCK_EX), unix.EINTR)
	}
	return func() { _ = d.Close() } // It was only read.
}
