package storage

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"

	"paxon/internal/durable"
)

// Database is the index of the history as releases up to commit 2528be8a have it: a database of Pebble, whose
// keys are instances as 8 big-endian bytes. The program paxon-reindex implements it.
type Database interface {
	// First returns the lowest instance that has a value, or 0 if none has.
	First() (instance uint64, err error)
	// Get returns the value of an instance, or nil if that is missing or damaged.
	Get(instance uint64) (value []byte, err error)
	io.Closer
}

// ErrNoDatabase says that SaveRows has nothing to do, because the directory has no such database.
var ErrNoDatabase = errors.New("the directory has no database of an earlier release")

// Saved counts the batches whose place the log does not tell.
type Saved struct {
	// Found are those whose place was saved.
	Found int
	// Lost are those that the database lacks too. A read of such a batch fails, as under the earlier release.
	Lost int
}

// SaveRows lets Open succeed where that has asked for a migration. It reads the log of a stopped process, and
// copies from the database what the log lacks, into the file saved.rows. It changes no other file, and may be
// called again. Open is called with the folder of the database, and should open it for reading only.
//
// The error is ErrNoDatabase, one of the Database, or one of OpenStopped.
func SaveRows(dir string, opts Options, open func(folder string) (Database, error)) (_ Saved, err error) {
	opts = opts.withDefaults()
	d := &Stopped{storage: &Storage{fs: opts.FS, dir: dir, failure: newFailure()}}
	defer func() { err = explainAccess(dir, closeAfter(err, d)) }()
	if err := d.identify(); err != nil {
		return Saved{}, err
	}
	home := tableFiles{fs: opts.FS, dir: d.storage.path(historyName)}
	if names, err := home.fs.List(home.dir); err != nil && !errors.Is(err, os.ErrNotExist) {
		return Saved{}, err
	} else if !hasDatabase(names) {
		return Saved{}, ErrNoDatabase
	}
	log, err := d.openLog(opts)
	if err != nil {
		return Saved{}, err
	}
	x := newHistoryIndex(log, opts, d.storage.failure)
	records, err := x.loadRecords()
	if err != nil {
		return Saved{}, err
	}
	database, err := open(home.dir)
	if err != nil {
		return Saved{}, err
	}
	d.closers = append(d.closers, database)
	s := saver{tableMaker: x.tableMaker(home, records, opts), database: database}
	err = durable.ReplaceBy(home.fs, d.storage.path(savedName), s.write)
	return s.saved, err
}

// saver writes saved.rows anew. The rows of the present file stay, because the database may be a later one.
type saver struct {
	tableMaker
	database Database
	saved    Saved
}

func (s *saver) write(file io.Writer) error {
	present, err := openSavedRows(s.home.fs, s.dir())
	if err != nil {
		return err
	}
	defer present.close()
	truncated, err := s.database.First() // It may know of a truncation that the log lacks.
	if err != nil {
		return err
	}
	first := max(s.log.first, present.first, min(truncated, s.live))
	entries, find := bufio.NewWriter(file), present.before(s.look)
	_, _ = entries.Write(appendSaved(nil, first, row{})) // Flush reports an error.
	r := rebuilder{log: s.log, next: first, end: s.live, indexing: s.indexing}
	r.take = func(uint64, []row) error { return nil }
	r.find = func(lack *lackingRow) (row, error) {
		found, err := find(lack)
		if err != nil {
			return row{}, err
		}
		s.count(found)
		_, err = entries.Write(appendSaved(entries.AvailableBuffer(), lack.instance, found))
		return found, err
	}
	if err := r.run(); err != nil {
		return err
	}
	return entries.Flush()
}

// look asks the database for a row.
func (s *saver) look(lack *lackingRow) (row, error) {
	if r, found, err := s.oldCell(lack.instance); found || err != nil {
		return r, err
	}
	value, err := s.database.Get(lack.instance)
	if err != nil {
		return row{}, fmt.Errorf("read instance %d of the database: %w", lack.instance, err)
	}
	if r, damaged := decodeRow(value); damaged == nil {
		return r, nil
	}
	return cmp.Or(lack.damage, rowAt(s.log.active.number, 0)), nil
}

func (s *saver) count(r row) {
	if r.fitsNoBatch() {
		s.saved.Lost++
	} else {
		s.saved.Found++
	}
}
