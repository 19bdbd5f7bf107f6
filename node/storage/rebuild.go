package storage

import (
	"fmt"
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
// not have one.
func (x *historyIndex) rebuildRows(table *rowTable, dir string) error {
	if x.log.first == x.next { // No row is needed, except one that shows that the table belongs to this log.
		return table.set(x.next-1, []row{{}})
	}
	next := x.log.first
	for _, s := range append(slices.Clone(x.log.closed), x.log.active) {
		if err := x.rebuildFrom(s, table, &next); err != nil {
			return err
		}
	}
	if next < x.next {
		return &CorruptError{File: dir, What: fmt.Sprintf(
			"it is missing, and the log does not tell where the batch of instance %d is", next)}
	}
	return nil
}

// rebuildFrom sets the rows that one segment has, from instance next on.
func (x *historyIndex) rebuildFrom(s *segment, table *rowTable, next *uint64) error {
	f, err := x.log.files.acquire(s.number)
	if err != nil {
		return x.log.files.explain(err)
	}
	defer x.log.files.release(f)
	corrupt := func(at int64, what string) error {
		return x.log.files.explain(&damage{s.number, at, what})
	}
	end, err := readRecords(f, s.number, s.length, func(start int64, payload []byte) error {
		if start == 0 {
			return nil // The header.
		}
		var rows []row
		err := decodeEntries(payload, func(_ int, e *entry) error {
			if e.kind != kindPut || e.space != indexSpace {
				return nil
			}
			record, err := decodeIndexRecord(e.value)
			at := *next + uint64(len(rows))
			if to := e.key + uint64(len(record.rows)); err == nil && e.key <= at && at < to {
				rows = append(rows, record.rows[at-e.key:]...)
			}
			return err
		})
		if err != nil {
			return corrupt(start, err.Error())
		}
		*next += uint64(len(rows))
		return table.set(*next-uint64(len(rows)), rows)
	})
	if err == nil && end < s.length {
		err = corrupt(end, fmt.Sprintf("no readable record, expected some up to byte %d", s.length))
	}
	return err
}
