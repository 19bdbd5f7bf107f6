package disks

import (
	"cmp"
	"errors"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"

	"paxon/internal/dirs"
	"paxon/node/durable"
)

// Open is fs.FS.
func (a *attached) Open(name string) (fs.File, error) {
	return a.root.OpenFile(name, os.O_RDONLY|a.flag, 0)
}

// unattached is the fs.FS of the disk at a path.
type unattached string

func (dir unattached) Open(name string) (fs.File, error) {
	return os.OpenFile(filepath.Join(string(dir), name), os.O_RDONLY|dirs.Undelegated(string(dir)), 0)
}

// content returns the bytes of a file, up to one byte more than maxBlock, and whether the file exists.
// It opens the file's directory anew. Only that makes a client of NFS with default options forget that a
// block or a fence was absent.
func (a *attached) content(name string) (content []byte, exists bool, err error) {
	defer a.step(false)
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
func list(root *os.Root, dir string, step func(bool)) (names []string, err error) {
	d, err := root.Open(dir)
	if err != nil {
		return nil, err
	}
	for {
		part, err := d.Readdirnames(256)
		step(false)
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
	defer func() { a.step(err == nil) }()
	return durable.SwapInWith(a.root, path.Join(dirOf(a.self), name), a.flag, content)
}

func (a *attached) syncDir(dir string) (err error) {
	defer func() { a.step(err == nil) }()
	return durable.SyncDirIn(a.root, dir)
}
