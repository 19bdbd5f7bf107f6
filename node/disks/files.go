package disks

import (
	"cmp"
	"errors"
	"io"
	"io/fs"
	"os"
	"path"

	"paxon/node/durable"
)

// content returns the bytes of a file, up to one byte more than maxBlock, and whether the file exists.
func (a *attached) content(name string) (content []byte, exists bool, err error) {
	defer a.step()
	f, err := a.root.Open(name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, false, nil
	}
	if err != nil {
		return nil, false, err
	}
	content, err = io.ReadAll(io.LimitReader(f, maxBlock+1))
	return content, true, errors.Join(err, f.Close())
}

// list returns the names of the files in a directory. It calls step after each part.
func list(root *os.Root, dir string, step func()) (names []string, err error) {
	d, err := root.Open(dir)
	if err != nil {
		return nil, err
	}
	for {
		part, err := d.Readdirnames(256)
		step()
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
func (a *attached) replace(name string, content []byte) error {
	defer a.step()
	return durable.SwapIn(a.root, path.Join(dirOf(a.self), name), content)
}

func (a *attached) syncDir(dir string) error {
	defer a.step()
	return durable.SyncDirIn(a.root, dir)
}
