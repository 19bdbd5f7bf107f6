package storage

import (
	"errors"
	"fmt"

	"github.com/cockroachdb/pebble/v2/vfs"
)

const (
	// bulkBytes is the size from which a force counts as large, so that new files are reserved. Smaller
	// forces seldom need a new file. Their bytes stay in the page cache, for readers of the history.
	bulkBytes = 2 << 10
	// bareBytes is the usual size of writes from which no zeros are written ahead. A force into reserved room
	// must also write the file's metadata. That takes about as long as to write so many zeros.
	bareBytes = 64 << 10
	// aheadBytes is how many zeros are written ahead at a time. The force that brings them waits for them.
	aheadBytes = 256 << 10
)

// hugePageBytes is the size of the buffer of a directFile.
const hugePageBytes = 2 << 20

// directIO says when and how a new segment is reserved and written directly, in place of being filled with
// zeros. Tests replace it, because their files are small and in memory.
type directIO struct {
	bulk int64 // See bulkBytes.
	// enable makes an open file ready for a directFile. It fails on a file system that is not known to suit.
	enable func(vfs.File) error
}

// reserve makes a file of that size that reads as zeros. Its room is allocated, but only its last page is
// written. That write gives the file its length, and shows that the file takes direct writes. The file has
// a temporary name until its length is durable. A failure leaves no file.
func (d directIO) reserve(fs vfs.FS, path string, size int64) error {
	if size%pageBytes != 0 {
		return fmt.Errorf("a file of %d bytes, expected whole pages: %w", size, errors.ErrUnsupported)
	}
	return makeFile(fs, path, size, func(plain vfs.File) error {
		f, err := d.wrap(plain, size)
		if err != nil {
			return err
		}
		if err = f.Preallocate(0, size); err == nil {
			_, err = f.WriteAt(make([]byte, pageBytes), size-pageBytes)
		}
		if err == nil {
			err = f.Sync()
		}
		return closeAfter(err, f)
	})
}

// Allocate makes and opens a file that reads as zeros, as the log does under load. It is for comparisons with
// other logs. Each write must begin where the last one has ended. A file that cannot be reserved is filled.
func Allocate(fs vfs.FS, path string, size int64) (vfs.File, error) {
	s := spares{fs: fs, direct: directIO{enable: enableDirect}, progress: newProgress()}
	reserved, err := s.create(path, size, true)
	if err != nil {
		return nil, err
	}
	return s.open(path, size, reserved)
}

// wrap returns a directFile that owns f, which has that size. After an error f is closed.
func (d directIO) wrap(f vfs.File, size int64) (vfs.File, error) {
	if err := d.enable(f); err != nil {
		return nil, closeAfter(err, f)
	}
	buf, free, err := hugePage()
	if err != nil {
		return nil, closeAfter(err, f)
	}
	return &directFile{File: f, buf: buf, free: free, size: size}, nil
}

// directFile writes whole pages from aligned memory, as direct I/O demands. It writes what the page cache
// would: a page that is partly used is padded with zeros, and is written again when more is added.
//
// A short write that reaches reserved room goes on with zeros. The next ones then overwrite blocks, and their
// forces have no metadata to write.
type directFile struct {
	vfs.File
	buf  []byte       // It begins with the used part of the last page.
	free func() error // Frees buf.
	end  int64        // Of the last write, without the padding.

	size    int64 // Of the file, which no zeros exceed.
	touched int64 // The room from here on is only reserved.
	usual   int   // A moving mean of the lengths of writes.
}

// WriteAt implements io.WriterAt. A write begins where the last one has ended, or with a page. The file must
// have only zeros behind it.
func (f *directFile) WriteAt(p []byte, at int64) (written int, err error) {
	if at != f.end && at%pageBytes != 0 {
		return 0, fmt.Errorf("a direct write at byte %d, expected one at byte %d or at a page", at, f.end)
	}
	f.usual += (len(p) - f.usual) / 8
	for f.end = at; written < len(p); {
		kept := int(f.end % pageBytes)
		n := copy(f.buf[kept:], p[written:])
		used := kept + n
		padded := (used + pageBytes - 1) / pageBytes * pageBytes
		from := f.end - int64(kept)
		if from+int64(padded) > f.touched && max(len(p), f.usual) < bareBytes {
			padded = max(padded, int(min(int64(padded+aheadBytes), f.size-from, int64(len(f.buf)))))
		}
		f.touched = max(f.touched, from+int64(padded))
		clear(f.buf[used:padded])
		if _, err := f.File.WriteAt(f.buf[:padded], from); err != nil {
			return written, err
		}
		copy(f.buf, f.buf[used-used%pageBytes:used])
		written, f.end = written+n, f.end+int64(n)
	}
	return written, nil
}

// Close closes the file, and frees the buffer.
func (f *directFile) Close() error {
	free := f.free
	f.buf, f.free = nil, func() error { return nil } // The address may soon belong to another mapping.
	return errors.Join(f.File.Close(), free())
}
