package storage

import (
	"fmt"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// openHistoryIndex opens the table of rows in dir, and makes it agree with the log. It sets the rows of
// all index records again. It drops later rows, whose batches need not be durable.
func openHistoryIndex(
	fs vfs.FS, dir string, log *forcedLog, opts Options, failure *failure,
) (*historyIndex, error) {
	x := &historyIndex{
		log: log, volatile: opts.Volatile, next: 1, recordedBelow: 1,
		tail: &tail{limit: opts.TailBytes}, maxRows: int(memTables * opts.MemTableBytes / rowMemory),
	}
	records, err := x.loadRecords()
	if err != nil {
		return nil, err
	}
	if x.next > 1 {
		if found, err := exists(fs, fs.PathDir(dir), fs.PathBase(dir)); err != nil {
			return nil, err
		} else if !found {
			if err := x.rebuildTable(fs, dir, opts, failure); err != nil {
				return nil, err
			}
		}
	}
	x.failure = failure
	if x.table, err = openTable(fs, dir, opts, failure); err != nil {
		return nil, err
	}
	if err := x.restoreTable(records); err != nil {
		return nil, closeAfter(err, x.table)
	}
	x.tail.begin(x.next)
	return x, nil
}

// keyedRecord is an index record and its key, the instance of its first row.
type keyedRecord struct {
	key uint64
	indexRecord
}

// begins reports whether the record has the form that Begin writes. Such a record needs no earlier row.
func (r keyedRecord) begins() bool {
	return r.first == r.key+1 && len(r.rows) == 1 && r.rows[0] == row{}
}

// loadRecords reads the index records in the log, and initializes the fields that follow from them.
func (x *historyIndex) loadRecords() ([]keyedRecord, error) {
	r := segmentReader{handles: x.log.files}
	defer r.close()
	var records []keyedRecord
	for _, f := range x.log.live.sorted()[indexSpace] {
		e, err := r.entry(f)
		if err != nil {
			return nil, x.log.files.explain(err)
		}
		record, err := decodeIndexRecord(e.value)
		if (keyedRecord{f.key, record}).begins() {
			records = nil // A crash came before they were forgotten.
		}
		if err == nil && (f.key == 0 || len(records) > 0 && f.key != x.next) {
			err = fmt.Errorf("expected rows from instance %d on, found some from %d on", x.next, f.key)
		}
		if err != nil {
			return nil, x.log.files.explain(&damage{f.seg.number, f.offset, err.Error()})
		}
		records = append(records, keyedRecord{f.key, record})
		x.lastRecord, x.recordedFirst = f.key, record.first
		x.next = f.key + uint64(len(record.rows))
		x.unflushedRecords++
		x.unflushedRows += len(record.rows)
	}
	x.recordedBelow = x.next
	x.log.first = min(max(x.log.first, x.recordedFirst), x.next)
	return records, nil
}

// restoreTable makes the table agree with the index records.
func (x *historyIndex) restoreTable(records []keyedRecord) error {
	if err := x.table.dropFrom(x.next); err != nil {
		return err
	}
	if len(records) > 0 && !records[0].begins() {
		if err := x.requireRow(records[0].key); err != nil {
			return err
		}
	}
	keep := min(x.log.first, max(x.next, 2)-1) // The last row stays.
	for _, r := range records {
		rows := r.rows
		if r.key < keep {
			rows = rows[min(uint64(len(rows)), keep-r.key):]
		}
		if err := x.table.set(r.key+uint64(len(r.rows)-len(rows)), rows); err != nil {
			return err
		}
	}
	if err := x.table.dropBelow(keep); err != nil {
		return err
	}
	if err := x.requireRow(x.next); err != nil {
		return err
	}
	first, _, err := x.table.bounds()
	x.log.first = min(max(x.log.first, first), x.next)
	return err
}

// requireRow returns a CorruptError unless the table has the row of the instance before next.
func (x *historyIndex) requireRow(next uint64) error {
	if _, n, err := x.table.bounds(); err != nil || n >= next || next == 1 {
		return err
	}
	return x.table.corrupt("expected rows up to instance %d, which was fsynced, found fewer", next-1)
}
