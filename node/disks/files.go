package disks

import (
	"cmp"
	"errors"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"time"

	"paxon/internal/dirs"
	"paxon/internal/durable"
)

// namespace has the calls of os.Root whose order matters between a writer and a reader.
type namespace interface {
	OpenFile(name string, flag int, mode os.FileMode) (*os.File, error)
	Lstat(name string) (os.FileInfo, error)
	Rename(from, to string) error
	Remove(name string) error
}

// Open is fs.FS.
func (a *attached) Open(name string) (fs.File, error) {
	return a.names.OpenFile(name, os.O_RDONLY|a.flag, 0)
}

// unattached is the fs.FS of the disk at a path.
type unattached string

func (dir unattached) Open(name string) (fs.File, error) {
	return os.OpenFile(filepath.Join(string(dir), name), os.O_RDONLY|dirs.Undelegated(string(dir)), 0)
}

// exists reports whether a file is there. It opens the file's directory anew. Only that makes a client of NFS
// with default options forget that the file was absent.
func (a *attached) exists(name string) (bool, error) {
	defer a.step(0)
	_, err := a.names.Lstat(name)
	return err == nil, unlessAbsent(err)
}

// content returns the bytes of a file, up to one byte more than maxBlock, and whether the file exists.
func (a *attached) content(name string) (content []byte, exists bool, err error) {
	if a.onNFS {
		// Linux caches an absence with a version of the directory. A lookup takes the version from before its
		// request. An open takes that from after the answer, which may already have the file.
		if there, err := a.exists(name); !there {
			return nil, false, err
		}
	}
	defer a.step(0)
	f, err := a.Open(name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, false, nil
	}
	if err != nil {
		return nil, false, err
	}
	info, err := f.Stat()
	if err == nil { // A file never changes once it has its name.
		content = make([]byte, min(info.Size(), maxBlock+1))
		_, err = io.ReadFull(f, content)
	}
	return content, true, errors.Join(err, f.Close())
}

// list returns the names of the files in a directory. It calls step after each part.
func list(root *os.Root, dir string, step func(time.Duration)) (names []string, err error) {
	d, err := root.Open(dir)
	if err != nil {
		return nil, err
	}
	for {
		part, err := d.Readdirnames(256)
		step(0)
		if names = append(names, part...); errors.Is(err, io.EOF) {
			return names, d.Close()
		} else if err != nil {
			return nil, cmp.Or(err, d.Close())
		}
	}
}

// store replaces a file in this process's directory, durably.
func (a *attached) store(name string, content []byte) error {
	if err := a.replace(name, content); err != nil {
		return err
	}
	return a.syncDir(dirOf(a.self))
}

// replace is store without the fsync of the directory. A crash before that may bring back the old file.
func (a *attached) replace(name string, content []byte) (err error) {
	defer a.timeFsync(time.Now(), &err)
	return durable.SwapIn(a.root, path.Join(dirOf(a.self), name), a.flag, content)
}

func (a *attached) syncDir(dir string) (err error) {
	defer a.timeFsync(time.Now(), &err)
	return durable.SyncDirIn(a.root, dir)
}

// timeFsync is the step of a write with an fsync. It is deferred, with the address of the write's error.
func (a *attached) timeFsync(begun time.Time, err *error) {
	if *err != nil {
		a.step(0)
		return
	}
	a.step(max(time.Since(begun), 1)) // A coarse clock may not have moved.
}
