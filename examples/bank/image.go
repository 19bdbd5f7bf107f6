package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"path/filepath"
	"slices"

	"go.etcd.io/bbolt"

	"paxon/machine"
)

// restoreStep is how many accounts Restore writes in one transaction, which bbolt keeps in memory.
const restoreStep = 10_000

// Snapshot implements machine.Machine. A read transaction keeps the state of its beginning, so it begins here
// and not in the image.
//
// The image must not hold that transaction, though. Bbolt maps a growing file anew, and waits for all readers
// before that, as it does in Close. So a slow image would block ApplyAll, and an image that is called after
// later commands would deadlock. Instead a goroutine copies the accounts to a temporary file at once, and the
// image reads that file. A write then waits at most for this local copy.
func (b *bank) Snapshot() (machine.Image, error) {
	if err := b.commit(); err != nil { // A read transaction sees only what is committed.
		panic(err) // An error would tell the replica that the state is intact.
	}
	file, err := os.CreateTemp(filepath.Dir(b.file), "snapshot-")
	if err != nil {
		return nil, err
	}
	// The open file stays usable without its name, and vanishes at a crash.
	if err := os.Remove(file.Name()); err != nil {
		return nil, errors.Join(err, file.Close())
	}
	tx, err := b.db.Begin(false)
	if err != nil {
		return nil, errors.Join(err, file.Close())
	}
	copied := make(chan error, 1)
	go func() { copied <- errors.Join(writeAccounts(file, ledgerOf(tx)), tx.Rollback()) }()
	return func(w io.Writer) error {
		err := <-copied
		if err == nil {
			_, err = io.Copy(w, io.NewSectionReader(file, 0, math.MaxInt64))
		}
		return errors.Join(err, file.Close())
	}, nil
}

// writeAccounts writes an entry for each account: the length of the name in one byte, the name, and the
// account. The entries are sorted, so equal states give equal bytes. Bbolt's own Tx.WriteTo would not,
// because it copies the mark and the layout of the pages.
func writeAccounts(w io.Writer, l ledger) error {
	out := bufio.NewWriter(w)
	err := l.accounts.ForEach(func(name, value []byte) error {
		_, err := out.Write(slices.Concat([]byte{byte(len(name))}, name, value))
		return err
	})
	if err != nil {
		return err
	}
	return out.Flush()
}

// Restore implements machine.Machine. It need not be atomic, because the replica repeats it after a crash.
//
// It has transactions of its own. A failed update would end the bank, but the replica goes on after a damaged
// snapshot, and calls Restore with another one.
func (b *bank) Restore(r io.Reader) error {
	if err := b.commit(); err != nil {
		return err
	}
	err := b.db.Update(func(tx *bbolt.Tx) error {
		noAccounts := tx.DeleteBucket([]byte(accountsBucket))
		noMeta := tx.DeleteBucket([]byte(metaBucket))
		return errors.Join(noAccounts, noMeta, createBuckets(tx))
	})
	for ended := false; !ended && err == nil; {
		err = b.db.Update(func(tx *bbolt.Tx) (err error) {
			ended, err = readAccounts(r, ledgerOf(tx))
			return err
		})
	}
	return err
}

// readAccounts adds up to restoreStep entries of an image to a ledger, and to its totals.
func readAccounts(r io.Reader, l ledger) (ended bool, err error) {
	for range restoreStep {
		var length [1]byte
		if _, err := io.ReadFull(r, length[:]); errors.Is(err, io.EOF) {
			return true, nil
		} else if err != nil {
			return false, err
		}
		entry := make([]byte, int(length[0])+accountBytes)
		if n, err := io.ReadFull(r, entry); err != nil {
			return false, fmt.Errorf("a snapshot entry has %d bytes: expected %d: %w", n, len(entry), err)
		}
		name, a := string(entry[:length[0]]), decodeAccount(entry[length[0]:])
		if err := errors.Join(l.setAccount(name, a), l.addToTotals(1, a.Balance)); err != nil {
			return false, err
		}
	}
	return false, nil
}
