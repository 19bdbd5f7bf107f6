package nodetest

import (
	"bytes"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/internal/durable"
)

// Create implements vfs.FS.
func (d *disk) Create(name string, category vfs.DiskWriteCategory) (vfs.File, error) {
	f, err := d.FS.Create(name, category)
	return d.onDrive(f, name, err)
}

// OpenReadWrite implements vfs.FS.
func (d *disk) OpenReadWrite(
	name string, category vfs.DiskWriteCategory, options ...vfs.OpenOption,
) (vfs.File, error) {
	f, err := d.FS.OpenReadWrite(name, category, options...)
	return d.onDrive(f, name, err)
}

// ReuseForWrite implements vfs.FS.
func (d *disk) ReuseForWrite(from, to string, category vfs.DiskWriteCategory) (vfs.File, error) {
	f, err := d.FS.ReuseForWrite(from, to, category)
	return d.onDrive(f, to, err)
}

// OpenDir implements vfs.FS.
func (d *disk) OpenDir(name string) (vfs.File, error) {
	f, err := d.FS.OpenDir(name)
	if err != nil {
		return nil, err
	}
	return &file{File: f, disk: d}, nil
}

// file is an open file or folder whose writes and fsyncs pass the drive.
type file struct {
	vfs.File
	disk       *disk
	newSegment bool // It is a file of the log that the storage is making.
}

// onDrive wraps the file of a path, unless opening it has failed.
func (d *disk) onDrive(f vfs.File, path string, err error) (vfs.File, error) {
	if err != nil {
		return nil, err
	}
	folder := d.PathBase(d.PathDir(path))
	newSegment := folder == logFolder && strings.HasSuffix(path, durable.TempSuffix)
	return &file{File: f, disk: d, newSegment: newSegment}, nil
}

// Write implements io.Writer.
func (f *file) Write(p []byte) (int, error) {
	if f.onlyReserves(p) {
		return f.File.Write(p)
	}
	f.pass(len(p))
	n, err := f.File.Write(p)
	f.disk.drive.written.Add(int64(n))
	return n, err
}

// WriteAt implements io.WriterAt.
func (f *file) WriteAt(p []byte, at int64) (int, error) {
	f.pass(len(p))
	n, err := f.File.WriteAt(p, at)
	f.disk.drive.written.Add(int64(n))
	return n, err
}

// Sync implements vfs.File.
func (f *file) Sync() error { return f.delayed(f.File.Sync) }

// SyncData implements vfs.File.
func (f *file) SyncData() error { return f.delayed(f.File.SyncData) }

// delayed does an fsync at the end of its time.
func (f *file) delayed(fsync func() error) error {
	if err := f.disk.awaitFsync(); err != nil {
		return err
	}
	return fsync()
}

// onlyReserves reports whether a write fills a new segment with zeros. On ext4 and XFS, a log under load
// reserves that room without a write. A file system in memory cannot do that, so these zeros are free.
func (f *file) onlyReserves(p []byte) bool {
	return f.newSegment && bytes.Count(p, []byte{0}) == len(p)
}

// pass gives so many bytes to the drive, and waits until it has taken them, or the disk has failed.
func (f *file) pass(bytes int) {
	if rate, _ := f.disk.drive.speed(); rate > 0 {
		f.disk.drive.serve(bytes, f.disk.failure())
	}
}
