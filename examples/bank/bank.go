package main

import (
	"bytes"
	"errors"

	"go.etcd.io/bbolt"

	"paxon/machine"
)

// bank is the machine. All of its state is in the database. A cache would be a second copy, which both Open
// and Restore must fill.
type bank struct {
	*database
	file string // Bbolt forgets its path at Close.
}

var _ machine.Durable = (*bank)(nil)

// newBank opens or creates the database in a file, whose folder must exist.
func newBank(file string) (*bank, error) {
	d, err := openDatabase(file)
	if err != nil {
		return nil, err
	}
	return &bank{database: d, file: file}, nil
}

// Open implements machine.Durable. An earlier replica on this bank may have left the transaction open, and
// the committed mark is then too old.
func (b *bank) Open() (mark []byte, err error) {
	err = b.view(func(tx *bbolt.Tx) error {
		// The bytes that bbolt returns are invalid after their transaction.
		mark = bytes.Clone(ledgerOf(tx).meta.Get([]byte(markKey)))
		return nil
	})
	return mark, err
}

// ApplyAll implements machine.Durable. A batch is one update, for two reasons. Each command reads the writes
// of the commands before it. And a crash keeps both the effects and the mark, or neither.
func (b *bank) ApplyAll(batch *machine.Batch) {
	err := b.update(func(tx *bbolt.Tx) (steps int, err error) {
		l := ledgerOf(tx)
		for batch.Next() {
			result, err := execute(l, batch.Command().Bytes)
			if err != nil {
				return 0, err
			}
			batch.Return([]byte(result))
			steps++
		}
		// The mark is a step too, so batches without commands also lead to a commit.
		return steps + 1, l.meta.Put([]byte(markKey), batch.Mark())
	})
	if err != nil {
		panic(err) // The replica stops, and applies the undone batches again at its next start.
	}
}

// Apply implements machine.Machine. A replica calls ApplyAll in its place.
func (*bank) Apply(machine.Command) []byte {
	panic("bank: Apply was called: expected ApplyAll, so a wrapper must embed machine.Durable")
}

// Sync implements machine.Durable. It fails after undone batches, so the replica keeps their history.
func (b *bank) Sync() error { return b.commit() }

// Close commits the last batches, and closes the database. Close the replica first.
func (b *bank) Close() error {
	err := b.commit()
	return errors.Join(err, b.db.Close())
}

// lookUp is for Replica.Read and Replica.View. A command must read through the ledger of its batch instead.
func (b *bank) lookUp(name string) (a account, err error) {
	err = b.view(func(tx *bbolt.Tx) error {
		a = ledgerOf(tx).account(name)
		return nil
	})
	return a, err
}
