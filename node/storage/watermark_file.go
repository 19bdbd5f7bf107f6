package storage

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"sync"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/internal/durable"
)

// watermark says how far the log is known to be durable.
type watermark struct {
	number    uint32 // Of the newest segment whose header is durable, 0 before the first one.
	end       int64  // So many bytes of that segment are durable. 0 if that is not known.
	fileBytes int64  // The files of that and later segments are at least so long. 0 if that is not known.
	remains   bool   // The disk may have old chunks of that segment behind its end, even if none can be read.
	zeroed    bool   // The disk had only zeros behind that end, and nothing but the log has overwritten them.
}

// watermarkFile is the file newest, which has a watermark. It is overwritten in place. To replace it would
// make a new file, which takes a file system longer the more files were removed in the last seconds.
//
//	slot = number of the segment (4) · checksum of that (4)
//	       · sequence (4) · end (8) · fileBytes (8) · remains (1) · checksum of all (4)
//	       · zeroed (4)
//
// Zeroed is true if it is the checksum of the bytes before it. So it ends when a build that does not know it
// writes the slot, as each start does.
//
// There are two slots, which are written in turns: a write that fails leaves the other one. Older builds
// read and write only the first 8 bytes of a slot. Behind what they have written, the checksum of all is
// wrong, and the rest does not count. Still older builds have no such file. Then Open goes by
// identity.json, which has the newest segment at the last start, and makes the file.
type watermarkFile struct {
	fs      vfs.FS
	path    string
	file    vfs.File       // Nil before create, if there is none.
	slot                   // The last one written.
	pending sync.WaitGroup // A write in the background.
	writing atomic.Bool    // Whether that goes on.
}

// slot is a watermark in one of the two places of the file.
type slot struct {
	watermark
	sequence uint32 // Counts the watermarks that were written.
	index    int    // 0 or 1.
}

const (
	numberBytes        = 8
	slotBytes          = numberBytes + 25
	slotDistance       = 4 << 10 // No write touches a disk block of both slots.
	watermarkFileBytes = 2 * slotDistance
)

// openWatermarkFile opens and reads the file at path, if there is one. It changes nothing.
func openWatermarkFile(fs vfs.FS, path string) (*watermarkFile, error) {
	f := &watermarkFile{fs: fs, path: path}
	if _, err := fs.Stat(path); errors.Is(err, os.ErrNotExist) {
		return f, nil
	}
	var err error
	if f.file, err = fs.OpenReadWrite(path, category); err != nil {
		return nil, err
	}
	b := make([]byte, watermarkFileBytes)
	if has, err := f.file.ReadAt(b, 0); has < watermarkFileBytes {
		if errors.Is(err, io.EOF) {
			what := fmt.Sprintf("it has %d bytes, expected %d", has, watermarkFileBytes)
			err = &CorruptError{File: path, What: what}
		}
		return nil, closeAfter(err, f)
	}
	var readable bool
	if f.slot, readable = lastSlot(b); !readable {
		return nil, closeAfter(&CorruptError{File: path, What: "neither of its two slots is readable"}, f)
	}
	return f, nil
}

// create makes the file if there is none.
func (f *watermarkFile) create() error {
	if f.file != nil {
		return nil
	}
	err := durable.Replace(f.fs, f.path, make([]byte, watermarkFileBytes))
	if err == nil {
		f.file, err = f.fs.OpenReadWrite(f.path, category)
	}
	return err
}

// lastSlot returns the slot that was written last, the zero one if none was. One of the two may be
// unreadable.
func lastSlot(b []byte) (last slot, readable bool) {
	for i := range 2 {
		s, ok := decodeSlot(b[i*slotDistance:][:slotBytes+4])
		if !ok {
			continue
		}
		s.index = i
		if cmp.Or(cmp.Compare(s.number, last.number), cmp.Compare(s.sequence, last.sequence)) >= 0 {
			last = s
		}
		readable = true
	}
	return last, readable
}

func (s slot) encode() []byte {
	p := binary.LittleEndian.AppendUint32(nil, s.number)
	p = binary.LittleEndian.AppendUint32(p, chunkChecksum(p))
	p = binary.LittleEndian.AppendUint32(p, s.sequence)
	p = binary.LittleEndian.AppendUint64(p, uint64(s.end))
	p = binary.LittleEndian.AppendUint64(p, uint64(s.fileBytes))
	remains := byte(0)
	if s.remains {
		remains = 1
	}
	p = append(p, remains)
	p = binary.LittleEndian.AppendUint32(p, chunkChecksum(p))
	zeroed := chunkChecksum(p)
	if !s.zeroed {
		zeroed = ^zeroed
	}
	return binary.LittleEndian.AppendUint32(p, zeroed)
}

// decodeSlot decodes a slot. It reports whether at least the number of the segment is readable.
func decodeSlot(p []byte) (s slot, readable bool) {
	d := decoder{p: p}
	s.number = d.uint32()
	if sum := d.uint32(); sum != chunkChecksum(p[:4]) && (s.number != 0 || sum != 0) {
		return slot{}, false
	}
	if binary.LittleEndian.Uint32(p[slotBytes-4:]) == chunkChecksum(p[:slotBytes-4]) {
		s.sequence = d.uint32()
		s.end, s.fileBytes, s.remains = int64(d.uint64()), int64(d.uint64()), d.byte() > 0
		s.zeroed = binary.LittleEndian.Uint32(p[slotBytes:]) == chunkChecksum(p[:slotBytes])
	}
	return s, true
}

// writeAsync writes a watermark in the background, after the last write. It calls failed with an error. Only
// one goroutine at a time may call it.
func (f *watermarkFile) writeAsync(m watermark, failed func(error)) {
	f.pending.Wait()
	f.writing.Store(true)
	f.pending.Go(func() {
		defer f.writing.Store(false)
		if err := f.write(m); err != nil {
			failed(err)
		}
	})
}

// writeNow writes a watermark after the last write. The watermark is durable when writeNow returns.
func (f *watermarkFile) writeNow(m watermark) error {
	f.pending.Wait()
	return f.write(m)
}

// write writes a watermark durably into the older slot. No other write may go on.
func (f *watermarkFile) write(m watermark) error {
	next := slot{m, f.sequence + 1, 1 - f.index}
	_, err := f.file.WriteAt(next.encode(), int64(next.index)*slotDistance)
	if err == nil {
		err = f.file.SyncData()
	}
	if err == nil { // After an error, the next write takes the same slot, so that the other one stays.
		f.slot = next
	}
	return err
}

// Close waits for a write in the background, and closes the file.
func (f *watermarkFile) Close() error {
	f.pending.Wait()
	if f.file == nil {
		return nil
	}
	return f.file.Close()
}
