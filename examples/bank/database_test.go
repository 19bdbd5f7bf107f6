package main

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/bbolt"

	"paxon/machine"
	"paxon/machine/state"
)

// batch gives a bank one ApplyAll, and returns its mark.
func batch(b *bank, lines ...string) (mark []byte) {
	var commands []machine.Command
	for _, line := range lines {
		commands = append(commands, machine.Command{Bytes: []byte(line)})
	}
	_, mark = state.DriveBatch(b, commands...)
	return mark
}

// survivor returns a bank on a copy of the file, as a crash would leave it now.
func survivor(t *testing.T, b *bank) *bank {
	t.Helper()
	file := filepath.Join(t.TempDir(), "copy")
	require.NoError(t, os.WriteFile(file, must(os.ReadFile(b.file)), 0o600))
	copied := hasty(file)
	t.Cleanup(func() { require.NoError(t, copied.Close()) })
	return copied
}

func balanceOfAnn(b *bank) int { return int(must(b.lookUp("ann")).Balance) }

// annHas100 returns a bank whose file has a balance of 0. The open transaction has a deposit of 100.
func annHas100(t *testing.T) *bank {
	t.Helper()
	b := emptyBanks(t)()
	t.Cleanup(func() { _ = b.Close() }) // Some tests let the database fail.
	batch(b, "open ann")
	require.NoError(t, b.Sync())
	batch(b, "deposit ann 100")
	return b
}

func TestBatchesShareATransactionUpToItsBound(t *testing.T) {
	b := annHas100(t)
	b.commitAt = 6 // Each batch here has two steps: its command and its mark.
	for i, committed := range []int{0, 102, 102, 102, 105} {
		batch(b, "deposit ann 1")
		require.Equal(t, 101+i, balanceOfAnn(b), "a read sees the open transaction")
		require.Equal(t, committed, balanceOfAnn(survivor(t, b)))
	}
}

func TestACommitWaitsForTheEndOfItsBatch(t *testing.T) {
	b := annHas100(t)
	b.commitAt = 4
	mark := batch(b, "deposit ann 1", "deposit ann 1", "deposit ann 1")
	crashed := survivor(t, b)
	require.Equal(t, 103, balanceOfAnn(crashed))
	require.Equal(t, mark, must(crashed.Open()))
}

func TestEmptyBatchesLeadToACommit(t *testing.T) {
	b := annHas100(t)
	b.commitAt = 3
	batch(b)
	require.Equal(t, 100, balanceOfAnn(survivor(t, b)))
}

func TestSyncAndCloseCommit(t *testing.T) {
	for name, end := range map[string]func(*bank) error{"Sync": (*bank).Sync, "Close": (*bank).Close} {
		b := annHas100(t)
		require.NoError(t, end(b), name)
		require.Equal(t, 100, balanceOfAnn(survivor(t, b)), name)
	}
}

func TestASnapshotHasTheOpenTransaction(t *testing.T) {
	image := written(t, must(annHas100(t).Snapshot()))
	require.Equal(t, append([]byte("\x03ann"), account{Balance: 100}.encode()...), image)
}

func TestRestoreReplacesTheOpenTransaction(t *testing.T) {
	b := annHas100(t)
	require.NoError(t, b.Restore(bytes.NewReader(imageOfMany(2))))
	require.Equal(t, imageOfMany(2), written(t, must(b.Snapshot())))
}

// A program may close its replica, and open another on the same bank. With the committed mark, that replica
// would apply the batches of the open transaction twice.
func TestOpenReturnsTheMarkOfTheOpenTransaction(t *testing.T) {
	b := annHas100(t)
	committed := must(survivor(t, b).Open())
	last := batch(b, "deposit ann 1", "deposit ann 1")
	require.NotEqual(t, committed, last)
	require.Equal(t, last, must(b.Open()))
}

// staysFailed wants a bank that has lost the deposit of annHas100 to serve nothing more.
func staysFailed(t *testing.T, b *bank) {
	t.Helper()
	_, err := b.lookUp("ann")
	require.ErrorIs(t, err, errUndone, "a read would show an old balance")
	_, err = b.Open()
	require.ErrorIs(t, err, errUndone)
	require.ErrorIs(t, b.Sync(), errUndone, "the replica would drop the history of the deposit")
	require.Panics(t, func() { batch(b, "deposit ann 1") }, "its mark would hide the gap")
	require.Panics(t, func() { _, _ = b.Snapshot() })
	require.ErrorIs(t, b.Restore(bytes.NewReader(nil)), errUndone)
	require.ErrorIs(t, b.Close(), errUndone)
	accounts, _ := contents(survivor(t, b))
	require.Equal(t, map[string]account{"ann": {}}, accounts)
}

func TestAFailedCommitEndsTheBank(t *testing.T) {
	b := annHas100(t)
	for i := range 500 { // The file must grow for these.
		batch(b, fmt.Sprintf("open %0200d", i))
	}
	b.db.MaxSize = 1 // The disk is full.
	require.ErrorIs(t, b.Sync(), errUndone)
	b.db.MaxSize = 0
	staysFailed(t, b)
}

// The accounts get a wrong page, as from a damaged file. Bbolt panics when the commit frees that page.
func TestACommitThatPanicsEndsTheBank(t *testing.T) {
	b := annHas100(t)
	require.NoError(t, b.update(func(tx *bbolt.Tx) (int, error) {
		ledgerOf(tx).accounts.SetRootPage(1)
		return 1, nil
	}))
	require.Panics(t, func() { _ = b.Sync() })
	staysFailed(t, b)
}

func TestHalfAChangeIsNeverCommitted(t *testing.T) {
	b, broken := annHas100(t), errors.New("broken")
	err := b.update(func(tx *bbolt.Tx) (int, error) {
		return 1, errors.Join(credit(ledgerOf(tx), "ann", 1), broken)
	})
	require.ErrorIs(t, err, broken)
	staysFailed(t, b)
}

func TestABatchThatPanicsIsNeverCommitted(t *testing.T) {
	b := annHas100(t)
	damage := func(tx *bbolt.Tx) (int, error) {
		return 1, ledgerOf(tx).accounts.Put([]byte("bob"), []byte("short"))
	}
	require.NoError(t, b.update(damage))
	require.Panics(t, func() { batch(b, "deposit ann 1", "balance bob") })
	staysFailed(t, b)
}

// The replica calls Sync beside ApplyAll, and several readers at once.
func TestSyncAndReadsRunBesideBatches(t *testing.T) {
	b := annHas100(t)
	var others sync.WaitGroup
	for range 200 {
		others.Go(func() { must(0, b.Sync()) })
		others.Go(func() { must(0, conservesMoney(b)) })
		batch(b, "deposit ann 1")
	}
	others.Wait()
	require.Equal(t, 300, balanceOfAnn(b))
}
