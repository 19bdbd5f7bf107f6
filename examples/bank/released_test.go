package main

import (
	"bytes"
	"compress/gzip"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine/state"
)

// The release 70653836 has written the files in testdata, after these commands:
//
//	open ann, open bob, open \xff, deposit ann 5000000020, transfer ann bob 15, freeze bob
const (
	releasedDatabase = "testdata/70653836.db.gz"
	releasedSnapshot = "testdata/70653836.snapshot"
)

// hasTheReleasedState also wants the released bytes from a new snapshot, which an earlier build may read.
func hasTheReleasedState(t *testing.T, b *bank) {
	t.Helper()
	want := map[string]account{
		"ann":  {Balance: 5_000_000_005},
		"bob":  {Balance: 15, Frozen: true},
		"\xff": {},
	}
	accounts, stored := contents(b)
	require.Equal(t, want, accounts)
	require.Equal(t, totals{accounts: 3, money: 5_000_000_020}, stored)
	require.Equal(t, must(os.ReadFile(releasedSnapshot)), written(t, must(b.Snapshot())))
}

func TestAReleasedDatabaseOpens(t *testing.T) {
	packed := bytes.NewReader(must(os.ReadFile(releasedDatabase)))
	unpacked := must(io.ReadAll(must(gzip.NewReader(packed))))
	file := filepath.Join(t.TempDir(), "1.db")
	require.NoError(t, os.WriteFile(file, unpacked, 0o600))
	b := hasty(file)
	defer b.Close()
	mark := must(state.DecodeHead(must(b.Open())))
	require.EqualValues(t, 6, mark.Entries)
	hasTheReleasedState(t, b)
}

func TestAReleasedSnapshotIsRestored(t *testing.T) {
	b, m := driven(t)
	require.NoError(t, m.Restore(bytes.NewReader(must(os.ReadFile(releasedSnapshot)))))
	hasTheReleasedState(t, b)
}
