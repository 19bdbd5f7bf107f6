package storage

import (
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/internal/durable"
)

const (
	// fileRows is how many cells a file of the table has room for. The instance gives the file and the place.
	fileRows   = 1 << 14
	rowsSuffix = ".rows"
	// headName is the file that says where the table begins. Without it, a start makes the table anew.
	headName = "index.json"
)

// tableFiles is the folder history/.
type tableFiles struct {
	fs  vfs.FS
	dir string
}

// headFile is the content of index.json.
type headFile struct {
	Format   int    `json:"format"`
	First    uint64 `json:"first"`    // Lower instances are truncated, and their rows may be gone.
	Checksum string `json:"checksum"` // Of this file without it.
}

func (f tableFiles) path(name string) string { return f.fs.PathJoin(f.dir, name) }

// pathOf returns the file with the row of an instance.
func (f tableFiles) pathOf(l uint64) string {
	return f.path(fmt.Sprintf("%06d%s", l/fileRows, rowsSuffix))
}

// rowsNumber returns the number in the name of a file of rows, and whether it is one.
func rowsNumber(name string) (uint64, bool) {
	digits, ok := strings.CutSuffix(name, rowsSuffix)
	n, err := strconv.ParseUint(digits, 10, 64)
	return n, ok && err == nil
}

// remedy says what to do about any damage. The files of rows stay, since the log may have lost some rows.
func (f tableFiles) remedy() string {
	return fmt.Sprintf("stop the process if it runs, remove the file %s, and start the process: "+
		"it makes the index anew from its log", f.path(headName))
}

// readHead returns the first instance of the table.
func (f tableFiles) readHead() (first uint64, err error) {
	var head headFile
	if err := readSummed(f.fs, f.path(headName), &head, &head.Checksum); err != nil {
		return 0, withRemedy(err, f.remedy())
	}
	if head.Format != rowsFormat {
		return 0, otherRowsFormat(f.dir, head.Format)
	}
	return head.First, nil
}

func otherRowsFormat(path string, found int) error {
	return &IdentityError{
		Dir: path, Field: "format", Found: strconv.Itoa(found), Wanted: strconv.Itoa(rowsFormat),
	}
}

// writeHead writes down the first instance of the table, durably when it returns.
func (f tableFiles) writeHead(first uint64) error {
	head := headFile{Format: rowsFormat, First: first}
	return writeSummed(f.fs, f.path(headName), &head, &head.Checksum)
}

// removeIf removes the files whose names are unwanted, durably. What has made them so becomes durable first.
func (f tableFiles) removeIf(unwanted func(name string) bool) error {
	names, err := f.fs.List(f.dir)
	names = slices.DeleteFunc(names, func(name string) bool { return !unwanted(name) })
	if err != nil || len(names) == 0 {
		return err
	}
	if err := durable.SyncDir(f.fs, f.dir); err != nil {
		return err
	}
	for _, name := range names {
		if err := f.fs.Remove(f.path(name)); err != nil {
			return err
		}
	}
	return durable.SyncDir(f.fs, f.dir)
}

// isRowsBelow reports whether a name is that of a file whose rows are all below an instance.
func isRowsBelow(name string, below uint64) bool {
	number, ok := rowsNumber(name)
	return ok && number < below/fileRows
}

// bytesOf returns the size of the files whose names count.
func (f tableFiles) bytesOf(counts func(name string) bool) (bytes int64, err error) {
	names, err := f.fs.List(f.dir)
	for _, name := range names {
		if !counts(name) {
			continue
		}
		info, err := f.fs.Stat(f.path(name))
		if err != nil {
			return 0, err
		}
		bytes += info.Size()
	}
	return bytes, err
}

// acquire opens the file with the row of an instance. The caller gives it back to open.release.
func (f tableFiles) acquire(open *handles, l uint64) (*handle, error) {
	return open.acquireAt(l/fileRows, func() string { return f.pathOf(l) })
}

// read is rowTable.read for rows that are in a file. It also ends at the end of that file.
func (f tableFiles) read(open *handles, from, to uint64, maxBytes int) (rows []row, err error) {
	file, err := f.acquire(open, from)
	if errors.Is(err, os.ErrNotExist) {
		return nil, f.missing(from)
	} else if err != nil {
		return nil, err
	}
	defer open.release(file)
	to = min(to, from+readRows, from-from%fileRows+fileRows)
	taken := rowsOfBytes{left: maxBytes}
	// Few rows fill maxBytes if the batches are long. So the first read is short, and each next one is
	// longer.
	for l, atOnce := from, uint64(32); l < to; atOnce *= 8 {
		cells := make([]byte, min(to-l, atOnce)*cellBytes)
		n, err := file.ReadAt(cells, int64(l%fileRows)*cellBytes)
		if err != nil && !errors.Is(err, io.EOF) {
			return nil, err
		}
		clear(cells[n:])
		for ; len(cells) > 0; l, cells = l+1, cells[cellBytes:] {
			r, format := decodeCell(cells, l)
			if format != rowsFormat && l == from {
				return nil, f.lacks(l, "its cell is missing or damaged")
			}
			if format != rowsFormat || !taken.take(r) {
				return taken.rows, nil
			}
		}
	}
	return taken.rows, nil
}

// readByPath is read from the file that has the path now.
func (f tableFiles) readByPath(from, to uint64, maxBytes int) ([]row, error) {
	open := &handles{fs: f.fs, most: 1}
	rows, err := f.read(open, from, to, maxBytes)
	return rows, closeAfter(err, open)
}

// readOne returns the row of an instance, for a start.
func (f tableFiles) readOne(l uint64) (row, error) {
	rows, err := f.readByPath(l, l+1, 0)
	if err != nil {
		return row{}, err
	}
	return rows[0], nil
}

// require returns a CorruptError if the rows between two instances lack a file, or their last cell. The
// latter shows a table that is older than the log.
func (f tableFiles) require(from, below uint64) error {
	if from >= below {
		return nil
	}
	for l := from; l < below; l += fileRows - l%fileRows {
		if _, err := f.fs.Stat(f.pathOf(l)); errors.Is(err, os.ErrNotExist) {
			return f.missing(l)
		} else if err != nil {
			return err
		}
	}
	_, err := f.readOne(below - 1)
	return err
}

// missing is lacks for a row without a file. A process whose directory has gone must not be restarted.
func (f tableFiles) missing(l uint64) error {
	err := f.lacks(l, "the file is missing")
	if _, gone := f.fs.Stat(f.fs.PathJoin(f.fs.PathDir(f.dir), logName)); gone != nil {
		return withRemedy(err, `do not restart the process: see "The directory is gone" in docs/recovery.md`)
	}
	return err
}

// lacks returns the CorruptError for a row that cannot be read.
func (f tableFiles) lacks(l uint64, why string) error {
	return &CorruptError{
		File: f.pathOf(l), Offset: int64(l%fileRows) * cellBytes, Remedy: f.remedy(),
		What: fmt.Sprintf("expected the row of instance %d, but %s", l, why),
	}
}

// rowWriter writes rows into the files of a table. One goroutine at a time uses it.
type rowWriter struct {
	tableFiles
	file    vfs.File // Nil if all that was written is durable.
	current string   // The path of that file.
	named   string   // The path of a file whose name is durable. An earlier start may not have made it so.
	cells   []byte
}

// write writes the rows of consecutive instances.
func (w *rowWriter) write(from uint64, rows []row) error {
	for len(rows) > 0 {
		if err := w.open(w.pathOf(from)); err != nil {
			return err
		}
		n := min(uint64(len(rows)), fileRows-from%fileRows)
		w.cells = w.cells[:0]
		for i, r := range rows[:n] {
			w.cells = appendCell(w.cells, from+uint64(i), r)
		}
		if _, err := w.file.WriteAt(w.cells, int64(from%fileRows)*cellBytes); err != nil {
			return err
		}
		from, rows = from+n, rows[n:]
	}
	return nil
}

func (w *rowWriter) open(path string) error {
	if w.file != nil && w.current == path {
		return nil
	}
	if err := w.finish(nil); err != nil {
		return err
	}
	file, err := w.fs.OpenReadWrite(path, category)
	if err != nil {
		return err
	}
	w.file, w.current = file, path
	return nil
}

// finish closes the open file. Unless failed is an error, it first makes durable all that was written.
func (w *rowWriter) finish(failed error) (err error) {
	if err = failed; w.file == nil {
		return err
	}
	if err == nil {
		err = w.file.SyncData()
	}
	err, w.file = closeAfter(err, w.file), nil
	if err == nil && w.named != w.current {
		if err = durable.SyncDir(w.fs, w.dir); err == nil {
			w.named = w.current
		}
	}
	return err
}
