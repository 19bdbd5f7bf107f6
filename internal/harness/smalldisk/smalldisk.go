package smalldisk

import (
	"io/fs"
	"sync"
	"sync/atomic"
	"syscall"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// Disk is a file system on which a write fails with ENOSPC if the files below a root would exceed a size.
type Disk struct {
	vfs.FS
	root    string
	size    atomic.Int64
	growing sync.Mutex
}

// New returns a disk of that size, which may be less than its files take.
func New(files vfs.FS, root string, size int64) *Disk {
	d := &Disk{FS: files, root: root}
	d.Resize(size)
	return d
}

// Resize changes the size. It is safe for concurrent use.
func (d *Disk) Resize(size int64) { d.size.Store(size) }

// Used returns the bytes of all files below a path. A file that vanishes meanwhile has none.
func Used(files vfs.FS, path string) (bytes int64) {
	info, err := files.Stat(path)
	if err != nil {
		return 0
	} else if !info.IsDir() {
		return info.Size()
	}
	names, _ := files.List(path)
	for _, name := range names {
		bytes += Used(files, files.PathJoin(path, name))
	}
	return bytes
}

// Free returns the room that is left.
func (d *Disk) Free() int64 { return max(d.size.Load()-Used(d.FS, d.root), 0) }

// GetDiskUsage implements vfs.FS.
func (d *Disk) GetDiskUsage(string) (vfs.DiskUsage, error) {
	size, free := uint64(d.size.Load()), uint64(d.Free())
	return vfs.DiskUsage{AvailBytes: free, TotalBytes: size, UsedBytes: size - min(free, size)}, nil
}

// Create implements vfs.FS.
func (d *Disk) Create(name string, c vfs.DiskWriteCategory) (vfs.File, error) {
	return d.wrap(d.FS.Create(name, c))
}

// OpenReadWrite implements vfs.FS.
func (d *Disk) OpenReadWrite(name string, c vfs.DiskWriteCategory, opts ...vfs.OpenOption) (vfs.File, error) {
	return d.wrap(d.FS.OpenReadWrite(name, c, opts...))
}

func (d *Disk) wrap(f vfs.File, err error) (vfs.File, error) {
	if err != nil {
		return nil, err
	}
	return &file{File: f, disk: d}, nil
}

type file struct {
	vfs.File
	disk    *Disk
	written int64 // By Write.
}

func (f *file) Write(p []byte) (int, error) {
	n, err := f.within(f.written+int64(len(p)), func() (int, error) { return f.File.Write(p) })
	f.written += int64(n)
	return n, err
}

func (f *file) WriteAt(p []byte, at int64) (int, error) {
	return f.within(at+int64(len(p)), func() (int, error) { return f.File.WriteAt(p, at) })
}

// within writes unless the disk lacks the room for a file of that length.
func (f *file) within(length int64, write func() (int, error)) (int, error) {
	info, err := f.Stat()
	if err != nil {
		return 0, err
	}
	if more := length - info.Size(); more > 0 {
		f.disk.growing.Lock()
		defer f.disk.growing.Unlock()
		if more > f.disk.Free() {
			return 0, &fs.PathError{Op: "write", Path: info.Name(), Err: syscall.ENOSPC}
		}
	}
	return write()
}
