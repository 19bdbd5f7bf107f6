package storage

import (
	"cmp"
	"errors"
	"math"
	"slices"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/internal/durable"
)

// tableMaker makes the table of a log that a start has read.
type tableMaker struct {
	log      *forcedLog
	home     tableFiles    // The folder history/ of the directory.
	live     uint64        // From this instance on, the live index records have the rows.
	next     uint64        // The history ends before this instance.
	records  []keyedRecord // The live index records.
	indexing func(segments, of int)
}

// dir returns the directory of the process.
func (m tableMaker) dir() string { return m.home.fs.PathDir(m.home.dir) }

// open returns the files of the table, and its first instance. It makes the table if that is not whole.
func (m tableMaker) open() (_ tableFiles, first uint64, err error) {
	if err := durable.MakeDir(m.home.fs, m.home.dir); err != nil {
		return m.home, 0, err
	}
	names, err := m.home.fs.List(m.home.dir)
	if err != nil {
		return m.home, 0, err
	}
	barred := slices.Contains(names, barrierName)
	if slices.Contains(names, headName) && !hasDatabase(names) {
		first, err = m.home.readHead()
	} else if first, err = m.write(m.home, m.finder(hasDatabase(names))); err != nil && !barred {
		m.discard()
	}
	if err == nil && !barred {
		err = m.home.bar()
	}
	if err == nil {
		err = m.tidy(first)
	}
	return m.home, first, err
}

// finder returns the find of a start.
func (m tableMaker) finder(withDatabase bool) func(*lackingRow) (row, error) {
	return func(lack *lackingRow) (row, error) {
		switch r, found, err := m.oldCell(lack.instance); {
		case found || err != nil:
			return r, err
		case withDatabase:
			return row{}, m.migrationError(lack)
		}
		return lack.excused(m.home.dir)
	}
}

// oldCell returns a row that the files of the table still have. It may be the only copy.
func (m tableMaker) oldCell(l uint64) (r row, found bool, err error) {
	r, err = m.home.readOne(l)
	if _, damaged := errors.AsType[*CorruptError](err); damaged {
		return row{}, false, nil
	}
	return r, err == nil && !r.fitsNoBatch(), err
}

// discard undoes a first attempt to make the table, as far as the disk allows. An earlier release gets its
// room back, and an operator can put a missing folder back.
func (m tableMaker) discard() {
	isOfTable := func(name string) bool { return name == headName || isRowsBelow(name, math.MaxUint64) }
	_ = m.home.removeIf(isOfTable)
	if names, err := m.home.fs.List(m.home.dir); err == nil && len(names) == 0 {
		_ = m.home.fs.Remove(m.home.dir)
	}
}

// inMemory is open for a directory that must not change.
func (m tableMaker) inMemory() (memory tableFiles, first uint64, err error) {
	memory = tableFiles{fs: vfs.NewMem(), dir: "/"}
	names, _ := m.home.fs.List(m.home.dir) // The folder only decides the advice.
	first, err = m.write(memory, func(lack *lackingRow) (row, error) {
		r, err := lack.excused(m.home.dir)
		if err != nil && hasDatabase(names) {
			err = m.migrationError(lack)
		}
		return r, err
	})
	return memory, first, err
}

// write makes a table durable that has all rows. Find returns a row that neither the log nor saved.rows has.
// A crash leaves the whole table, or one without index.json.
func (m tableMaker) write(to tableFiles, find func(*lackingRow) (row, error)) (first uint64, err error) {
	saved, err := openSavedRows(m.home.fs, m.dir())
	if err != nil {
		return 0, err
	}
	defer saved.close()
	first = max(m.log.first, min(saved.first, m.live))
	if first < m.next && to == m.home {
		if err := to.requireRoom(m.next-first, &m.log.reserve); err != nil {
			return 0, err
		}
	}
	w := rowWriter{tableFiles: to}
	r := rebuilder{
		log: m.log, next: first, end: m.live, take: w.write, find: saved.before(find), indexing: m.indexing,
	}
	err = r.run()
	if err == nil {
		// A flush would write these too, but only after the start has shared out the free room.
		err = r.addLive(m.records, m.next)
	}
	if err := w.finish(err); err != nil {
		return 0, err
	}
	return first, to.writeHead(first)
}

// tidy removes what a whole table makes useless.
func (m tableMaker) tidy(first uint64) error {
	return cmp.Or(
		m.home.removeIf(func(name string) bool { return isOfDatabase(name) || isRowsBelow(name, first) }),
		m.home.fs.RemoveAll(m.home.dir+tempSuffix), // An earlier release was making its database anew.
		dropSavedRows(m.home.fs, m.dir(), m.log.first),
	)
}
