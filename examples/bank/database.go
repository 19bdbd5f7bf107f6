package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"time"

	"go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"
)

// defaultCommitAt bounds the memory of the open transaction, and the replay after a crash.
const defaultCommitAt = 2_000

// errUndone is the state of a database after a failed change or commit.
var errUndone = errors.New("the database has undone its last batches: restart the process to redo them")

// database is a bbolt database in which many changes share one transaction. A commit has two fsyncs, and a
// batch often has one command. With a commit for each batch, more callers would add no speed, and a replica
// that was away would never catch up.
//
// The first update begins the transaction. A commit ends it, and so does the update that reaches commitAt.
// While it is open, a bare db.View is stale, and a bare db.Update blocks. So call view and update, or call
// commit first. All methods may run concurrently.
type database struct {
	db       *bbolt.DB
	commitAt int // A commit is due at this many pending steps.

	mu      sync.Mutex // A transaction of bbolt is for one goroutine at a time.
	tx      *bbolt.Tx  // The open transaction, or nil.
	pending int        // The steps in tx.
	lost    error      // Not nil once a failure has undone a transaction. Each later call returns it.
}

// openDatabase opens or creates a file, whose folder must exist.
//
// Do not set bbolt's NoSync, although ApplyAll needs no fsync. A crash may undo only the latest writes of a
// machine, and with NoSync a power failure can corrupt the whole file.
func openDatabase(file string) (*database, error) {
	// Without a time-out, bbolt waits for the lock of the file for ever.
	db, err := bbolt.Open(file, 0o600, &bbolt.Options{Timeout: time.Second})
	if errors.Is(err, bolterrors.ErrTimeout) {
		return nil, fmt.Errorf("the database %s is locked: stop the other process that uses it", file)
	}
	if err != nil {
		return nil, fmt.Errorf("the database %s: %w", file, err)
	}
	if err := errors.Join(db.Update(createBuckets), syncFolder(filepath.Dir(file))); err != nil {
		return nil, errors.Join(fmt.Errorf("the database %s: %w", file, err), db.Close())
	}
	return &database{db: db, commitAt: defaultCommitAt}, nil
}

// syncFolder makes the name of a new file durable, which bbolt does not.
func syncFolder(name string) error {
	folder, err := os.Open(name)
	if err != nil {
		return err
	}
	return errors.Join(folder.Sync(), folder.Close())
}

// view calls see with the state after the last update.
func (d *database) view(see func(*bbolt.Tx) error) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	switch {
	case d.lost != nil: // The file lacks acknowledged commands, and the replica may not have stopped yet.
		return d.lost
	case d.tx != nil:
		return see(d.tx)
	}
	return d.db.View(see)
}

// update makes a change in the open transaction. The change returns its size, in steps toward commitAt.
//
// Half a change must never be committed, and bbolt cannot undo a part of a transaction. So a change that
// fails or panics also undoes all earlier changes since the last commit.
func (d *database) update(change func(*bbolt.Tx) (steps int, err error)) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	if err := d.begin(); err != nil {
		return err
	}
	whole := false
	defer func() {
		if !whole {
			d.lost = errors.Join(errUndone, d.tx.Rollback())
			d.tx = nil
		}
	}()
	steps, err := change(d.tx)
	if err != nil {
		return err
	}
	whole = true
	d.pending += steps
	if d.pending < d.commitAt {
		return nil
	}
	return d.end()
}

// commit makes all earlier updates durable.
func (d *database) commit() error {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.end()
}

// begin opens a transaction unless one is open. The caller holds the mutex.
func (d *database) begin() (err error) {
	if d.lost != nil || d.tx != nil {
		return d.lost
	}
	d.tx, err = d.db.Begin(true)
	return err
}

// end commits the open transaction, if there is one. The caller holds the mutex.
func (d *database) end() error {
	if d.tx == nil {
		return d.lost
	}
	tx := d.tx
	d.tx, d.pending = nil, 0
	// Bbolt panics in a commit if the file is damaged. So the changes count as lost until Commit returns.
	d.lost = errUndone
	defer tx.Rollback() //nolint:errcheck // It only frees the lock of bbolt after a panic.
	if err := tx.Commit(); err != nil {
		d.lost = fmt.Errorf("%w: %w", errUndone, err)
		return d.lost
	}
	d.lost = nil
	return nil
}
