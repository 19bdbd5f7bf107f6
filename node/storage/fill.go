package storage

import (
	"fmt"
	"io"

	"github.com/cockroachdb/pebble/v2/vfs"
)

const (
	// fillBytes is how much of a file is filled before it is fsynced. It is small, so that a force of the
	// log at the same time need not wait for the whole file.
	fillBytes = 1 << 20
	// fillPiece is how much is written at a time. Linux keeps a file in memory in pieces as large as the
	// writes that made them. Each later write goes through all blocks of the pieces that it touches.
	fillPiece = 64 << 10
)

// Fill makes a file of so many zeros, ready to be overwritten by the log. The file has a temporary name
// until its content is durable. A failure leaves no file.
func Fill(fs vfs.FS, path string, size int64) error {
	return fillFile(fs, path, size, newProgress())
}

// fillFile is Fill that notes its progress.
func fillFile(fs vfs.FS, path string, size int64, p *progress) error {
	return makeFile(fs, path, size, func(f vfs.File) error { return closeAfter(fillZeros(f, f, size, p), f) })
}

// makeFile creates a file for the log under a temporary name, and renames it after finish. That gives the
// file its size durably, and closes it. A failure leaves no file.
func makeFile(fs vfs.FS, path string, size int64, finish func(vfs.File) error) error {
	f, err := fs.Create(path+tempSuffix, category)
	if err != nil {
		return err
	}
	if err = finish(f); err == nil {
		err = fs.Rename(path+tempSuffix, path)
	}
	if err != nil {
		_ = fs.Remove(path + tempSuffix) // What it takes may be the last room on the disk.
		return fmt.Errorf("the log needs a file of %d bytes: %w", size, err)
	}
	return nil
}

// fillZeros writes so many zeros to w, which must write to f. They are durable when it returns.
func fillZeros(f vfs.File, w io.Writer, size int64, p *progress) error {
	zeros := make([]byte, fillPiece)
	for at := int64(0); at < size; at += fillPiece {
		clear(zeros) // Unlike other writers, a vfs.File may change the bytes that it is given.
		_, err := w.Write(zeros[:min(size-at, fillPiece)])
		if err == nil && (at+fillPiece)%fillBytes == 0 {
			err = f.SyncData()
		}
		if err != nil {
			return err
		}
		p.noteZeros()
	}
	return f.Sync()
}
