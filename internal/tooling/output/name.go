package output

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"
)

// maxLinks bounds a chain of symbolic links, as Linux does.
const maxLinks = 40

// resolve follows symbolic links to the name of a file, which need not exist, or of a descriptor.
func resolve(name string) (string, error) {
	for range maxLinks + 1 {
		dir, base := filepath.Split(name)
		if base == "" {
			return "", errors.New("is a directory: expected the name of a file")
		}
		if _, _, is := descriptor(name); is {
			return name, nil
		}
		next, err := os.Readlink(name)
		if err != nil {
			return name, nil //nolint:nilerr // It is no link.
		}
		if name = next; !filepath.IsAbs(next) {
			name = dir + next // Join would take a link before ".." for a folder.
		}
	}
	return "", errors.New("too many levels of symbolic links")
}

// descriptor tells whether a name stands for an open file, and whether this process has that open.
func descriptor(name string) (fd int, own, is bool) {
	dir, base := filepath.Split(name)
	fd, err := strconv.Atoi(base)
	if err != nil {
		return 0, false, false
	}
	if dir, err = filepath.EvalSymlinks(dir + "."); err == nil {
		dir, err = filepath.Abs(dir)
	}
	if dir == "/dev/fd" {
		return fd, true, true
	}
	if err != nil || !strings.HasPrefix(dir, "/proc/") || filepath.Base(dir) != "fd" {
		return 0, false, false
	}
	self, err := filepath.EvalSymlinks("/proc/self")
	return fd, err == nil && strings.HasPrefix(dir, self+"/"), true
}

// StandsFor tells whether a name is that of a descriptor, such as /dev/stdout, which leads where w does.
func StandsFor(name string, w io.Writer) bool {
	file, ok := w.(*os.File)
	target, err := resolve(name)
	fd, own, is := descriptor(target)
	if !ok || err != nil || !is {
		return false
	}
	named, err := os.Stat(name)
	if own { // On macOS, the name has the device of /dev.
		var same *os.File
		if same, err = duplicate(fd, name); err == nil {
			named, err = same.Stat()
			_ = same.Close() // Nothing was written to it.
		}
	}
	if err != nil {
		return false
	}
	open, err := file.Stat()
	return err == nil && os.SameFile(named, open)
}
