package main

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"

	"paxon/machine"
)

// The buckets of the database, and the keys in the second one.
const (
	accountsBucket = "accounts" // An account for each name.
	metaBucket     = "meta"

	markKey   = "mark"
	totalsKey = "totals"
)

// bank is the machine. All of its state is in the database. A cache would be a second copy, which both Open
// and Restore must fill.
type bank struct {
	db   *bbolt.DB
	file string // The database forgets its path at Close.
}

var _ machine.Durable = (*bank)(nil)

// newBank opens or creates the database in a file, whose folder must exist.
//
// Each commit waits for the disk. Do not set bbolt's NoSync, although ApplyAll needs no fsync. A crash may
// undo only the latest writes of a machine, and with NoSync a power failure can corrupt the whole file.
func newBank(file string) (*bank, error) {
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
	return &bank{db: db, file: file}, nil
}

func createBuckets(tx *bbolt.Tx) error {
	_, noAccounts := tx.CreateBucketIfNotExists([]byte(accountsBucket))
	_, noMeta := tx.CreateBucketIfNotExists([]byte(metaBucket))
	return errors.Join(noAccounts, noMeta)
}

// syncFolder makes the name of a new file durable, which bbolt does not.
func syncFolder(name string) error {
	folder, err := os.Open(name)
	if err != nil {
		return err
	}
	return errors.Join(folder.Sync(), folder.Close())
}

// Open implements machine.Durable.
func (b *bank) Open() (mark []byte, err error) {
	err = b.db.View(func(tx *bbolt.Tx) error {
		// The bytes that bbolt returns are invalid after their transaction.
		mark = bytes.Clone(ledgerOf(tx).meta.Get([]byte(markKey)))
		return nil
	})
	return mark, err
}

// ApplyAll implements machine.Durable. It has one transaction, for two reasons. Each command reads the writes
// of the commands before it. And a crash keeps both the effects and the mark, or neither.
func (b *bank) ApplyAll(batch *machine.Batch) {
	err := b.db.Update(func(tx *bbolt.Tx) error {
		l := ledgerOf(tx)
		for batch.Next() {
			result, err := execute(l, batch.Command().Bytes)
			if err != nil {
				return err
			}
			batch.Return([]byte(result))
		}
		return l.meta.Put([]byte(markKey), batch.Mark())
	})
	if err != nil {
		panic(err) // The replica stops, and applies the batch again at its next start.
	}
}

// Apply implements machine.Machine. A replica calls it only if a wrapper hides machine.Durable.
func (*bank) Apply(machine.Command) []byte {
	panic("bank: Apply was called: expected ApplyAll, so a wrapper must embed machine.Durable")
}

// Sync implements machine.Durable. Each commit is durable already.
func (*bank) Sync() error { return nil }

// Close closes the database. Close the replica first.
func (b *bank) Close() error { return b.db.Close() }

// lookUp is for Replica.Read and Replica.View. A command must read through the ledger of its batch instead.
func (b *bank) lookUp(name string) (a account, err error) {
	err = b.db.View(func(tx *bbolt.Tx) error {
		a = ledgerOf(tx).account(name)
		return nil
	})
	return a, err
}
