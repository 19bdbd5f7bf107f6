package storage

import (
	"fmt"
	"io"
	"time"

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
	return makeFile(fs, path, size, func(f vfs.File) error {
		return closeAfter(fillZeros(f, f, 0, size, p), f)
	})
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

// fillZeros fills a range of f with zeros through w, which must write to f at the beginning of that range.
// The zeros are durable when it returns.
func fillZeros(f vfs.File, w io.Writer, from, to int64, p *progress) error {
	zeros := make([]byte, fillPiece)
	next := stretch{from: from, to: from + fillBytes}
	for at := from; at < to; at += fillPiece {
		clear(zeros) // Unlike other writers, a vfs.File may change the bytes that it is given.
		_, err := w.Write(zeros[:min(to-at, fillPiece)])
		if err == nil && at+fillPiece == next.to {
			err = next.sync(f, p)
		}
		if err != nil {
			return err
		}
		p.noteZeros()
	}
	return f.Sync()
}

// stretch is the zeros that the next fsync of a file covers.
//
// While the log waits for the file, no force runs beside the filling. If each fsync takes seconds, one for
// each fillBytes would then stop the log for minutes. But a single fsync for all would look like a hang on a
// disk with a low rate. So the stretches double for as long as that hardly prolongs their fsyncs.
type stretch struct {
	from, to int64
	before   time.Duration // The time of the last fsync.
}

// sync fsyncs the stretch, and moves on to the next one.
func (s *stretch) sync(f vfs.File, p *progress) error {
	awaited := p.awaitsFile.Load()
	if awaited {
		if err := writeBack(f, s.from, s.to, p); err != nil {
			return err
		}
	}
	begun := time.Now()
	err := f.SyncData()
	took := time.Since(begun)
	length := int64(fillBytes)
	if awaited && took < s.before+s.before/8 {
		length = 2 * (s.to - s.from)
	}
	*s = stretch{from: s.to, to: s.to + length, before: took}
	return err
}
