package storage

import (
	"errors"
	"io/fs"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// atPath is what the path of an open file leads to.
type atPath int

const (
	sameFile atPath = iota
	noFile
	otherFile
)

// openFile is a file with the path by which it was opened. While it is open, no other file gets its inode.
type openFile struct {
	path string
	stat func() (vfs.FileInfo, error)
}

// lookUp compares the file with the one at its path. It follows symbolic links.
func (f openFile) lookUp(files vfs.FS) (atPath, error) {
	open, err := f.stat()
	if err != nil {
		return noFile, err
	}
	named, err := files.Stat(f.path)
	switch {
	case err == nil && sameInode(open, named):
		return sameFile, nil
	case err == nil:
		return otherFile, nil
	case errors.Is(err, fs.ErrNotExist), isDeleted(open):
		return noFile, nil
	}
	return noFile, err
}

func (f openFile) isAtPath(files vfs.FS) bool {
	found, err := f.lookUp(files)
	return err == nil && found == sameFile
}

// trail follows the log from each active segment to the next, so that other goroutines can locate it.
// The zero value follows nothing, and always finds the log in its place.
type trail struct {
	fs     vfs.FS
	active atomic.Pointer[openFile]
	// abandoned is the last segment that the log wrote before it went on in a copy of its folder. From then
	// on the active segment is at its path, but neither folder has the whole log.
	abandoned atomic.Pointer[openFile]
}

// start begins at a segment that was just opened, if the file system shows that it is the one at its path.
// Otherwise the inode numbers mean nothing, and would make a sound directory look like a copy.
func (t *trail) start(files vfs.FS, path string, file vfs.File) {
	segment := openFile{path, file.Stat}
	if file.Fd() != vfs.InvalidFd && segment.isAtPath(files) {
		t.fs = files
		t.active.Store(&segment)
	}
}

// closing remembers the inode of the active segment, whose file is about to be closed.
func (t *trail) closing() {
	segment := t.active.Load()
	if segment == nil {
		return
	}
	info, err := segment.stat()
	t.active.Store(&openFile{segment.path, func() (vfs.FileInfo, error) { return info, err }})
}

// advance goes on to the next segment. The last one is not yet recycled, so both must be in one folder.
func (t *trail) advance(path string, file vfs.File) {
	last := t.active.Load()
	if last == nil {
		return
	}
	next := &openFile{path, file.Stat}
	lastIsAway := func() bool {
		found, err := last.lookUp(t.fs)
		return err == nil && found != sameFile
	}
	// The third look rules out a renamed directory that came back after the first.
	if lastIsAway() && next.isAtPath(t.fs) && lastIsAway() {
		t.abandoned.Store(last)
	}
	t.active.Store(next)
}

// locate returns the path of the segment that tells where the log is, and what that path leads to.
func (t *trail) locate() (path string, found atPath, err error) {
	for {
		segment := t.active.Load()
		if segment == nil {
			return "", sameFile, nil
		}
		if abandoned := t.abandoned.Load(); abandoned != nil {
			return abandoned.path, otherFile, nil
		}
		found, err = segment.lookUp(t.fs)
		if segment == t.active.Load() { // Otherwise the log may have recycled the file meanwhile.
			return segment.path, found, err
		}
	}
}
