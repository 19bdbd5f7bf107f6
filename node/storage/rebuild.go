package storage

import (
	"fmt"
	"io"
	"math"
	"slices"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/node/durable"
)

// rebuildTable makes the table of rows in dir anew from the index records in the log. The log still
// has them, even if they are forgotten: see segment.needed. A crash leaves the whole table, or none.
func (x *historyIndex) rebuildTable(fs vfs.FS, dir string, opts Options, failure *failure) error {
	temp := dir + tempSuffix
	if err := fs.RemoveAll(temp); err != nil {
		return err
	}
	table, err := openTable(fs, temp, opts, failure)
	if err != nil {
		return err
	}
	flushed := (<-chan struct{})(nil)
	if err = x.rebuildRows(table, dir); err == nil {
		flushed, err = table.flush()
	}
	if err == nil {
		select {
		case <-flushed:
		case <-failure.broken:
			err = failure.get()
		}
	}
	if err = closeAfter(err, table); err != nil {
		return err
	}
	if err := fs.Rename(temp, dir); err != nil {
		return err
	}
	return durable.SyncDir(fs, fs.PathDir(dir))
}

// rebuildRows sets all rows in a table that the history needs. It returns a CorruptError if the log does
// not have one, although no segment is damaged.
func (x *historyIndex) rebuildRows(table rowTable, dir string) error {
	if x.log.first == x.next { // No row is needed, except one that shows that the table belongs to this log.
		return table.set(x.next-1, []row{{}})
	}
	r := rebuilder{table: table, next: x.log.first}
	for _, s := range append(slices.Clone(x.log.closed), x.log.active) {
		if err := r.readSegment(x.log.files, s); err != nil {
			return x.log.files.explain(err)
		}
	}
	if err := r.add(x.next, nil); err != nil || r.next >= x.next {
		return err
	}
	return &CorruptError{File: dir, What: fmt.Sprintf(
		"it is missing, and the log does not tell where the batch of instance %d is", r.next)}
}

// rebuilder sets the rows of index records. Damage in a segment costs only the rows that it has taken. Each
// of those points at the damage, so a read of its batch fails, and names the file.
type rebuilder struct {
	table rowTable
	next  uint64 // The first instance without a row.
	lost  row    // Points at the last damage. It is zero before the first.
}

// add sets the rows from an instance on, as far as they come next.
func (r *rebuilder) add(key uint64, rows []row) error {
	if key > r.next && r.lost != (row{}) {
		key, rows = r.next, append(slices.Repeat([]row{r.lost}, int(key-r.next)), rows...)
	}
	from, to := r.next, key+uint64(len(rows))
	if from < key || to <= from {
		return nil
	}
	r.next = to
	return r.table.set(from, rows[from-key:])
}

// readSegment adds the index records of a segment. Behind damage it goes on at the next block that may begin
// a record.
func (r *rebuilder) readSegment(files *handles, s *segment) error {
	f, err := files.acquire(s.number)
	if err != nil {
		return err
	}
	defer files.release(f)
	blocks := openBlocks(f, s.number)
	defer blocks.release()
	for at := int64(0); at < s.length; {
		rest := io.NewSectionReader(f, at, math.MaxInt64-at)
		end, err := readRecords(rest, s.number, s.length-at, func(start int64, payload []byte) error {
			if at+start == 0 {
				return nil // The header.
			}
			return r.readRecord(payload, &damage{number: s.number, offset: at + start})
		})
		if at += end; err != nil || at >= s.length {
			return err
		}
		r.lost = row{segment: s.number, offset: at + headerBytes, skip: 1}
		for at += blockBytes - at%blockBytes; at < s.length; at += blockBytes {
			if blocks.findChunk(at+headerBytes, 0) == nil && blocks.data[at-blocks.base+6] != chunkMiddle {
				break
			}
		}
	}
	return nil
}

// readRecord adds the index records in a record of the log. It returns wrong if that cannot be decoded.
func (r *rebuilder) readRecord(payload []byte, wrong *damage) (failed error) {
	err := decodeEntries(payload, func(_ int, e *entry) error {
		if e.kind != kindPut || e.space != indexSpace {
			return nil
		}
		record, err := decodeIndexRecord(e.value)
		if err == nil && failed == nil {
			failed = r.add(e.key, record.rows)
		}
		return err
	})
	if err != nil {
		wrong.what = err.Error()
		return wrong
	}
	return failed
}
