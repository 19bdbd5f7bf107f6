package released_test

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/internal/origin"
	"paxon/machine"
	"paxon/node/released"
	"paxon/process"
)

// openNewcomer starts p4 of the archive lineage.
func openNewcomer(t *testing.T, dir string) *machine.Replica[noting] {
	t.Helper()
	free := peers(t)
	config := restoredConfig(dir, 4, map[process.ID]string{1: free[1], 4: free[2]})
	config.Node.Join = true
	return replicate(t, config, dir)
}

// A newcomer has the state of a restored machine, and knows the backup that its founder has named.
func TestLineage(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	dir := released.Unpack(t, "lineage")
	require.NoFileExists(t, filepath.Join(dir, "p4", origin.FileName))
	notes := notesOf(ctx, t, openNewcomer(t, dir))
	require.Contains(t, notes, "last")
	require.Contains(t, notes, "restored")

	founder := restoredConfig(t.TempDir(), 1, peers(t))
	beginOn(t, founder, "plain")
	expected, err := origin.Read(vfs.Default, founder.Node.Dir)
	require.NoError(t, err)
	known, err := origin.Known(vfs.Default, filepath.Join(dir, "p4"))
	require.NoError(t, err)
	require.Equal(t, expected.Backup, known)
}

// A start replaces the token of a released build, and can then write new files.
func TestToken(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	dir := released.Unpack(t, "lineage")
	path := filepath.Join(dir, "p4", "log", "token")
	earlier := lines(t, path)
	r := openNewcomer(t, dir)
	require.NotEqual(t, earlier, lines(t, path))

	_, err := r.Do(ctx, []byte("more"))
	require.NoError(t, err)
	_, err = r.Truncate(ctx)
	require.NoError(t, err)
	require.NoError(t, r.Close())
}

// Shared disks refuse a late founder with another backup, and serve one with their own.
func TestClaimed(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	dir, addresses := released.Unpack(t, "claimed"), peers(t)
	late := restoredOnDisks(dir, 3, addresses)
	beginOn(t, late, "durable")
	_, err := machine.Open(late, diary{})
	require.ErrorContains(t, err, "the shared disk "+late.Node.Disks[0]+" on the backup")

	require.NoError(t, os.RemoveAll(late.Node.Dir))
	beginOn(t, late, "plain")
	var all []*machine.Replica[noting]
	for id := process.ID(1); id <= processes; id++ {
		all = append(all, replicate(t, restoredOnDisks(dir, id, addresses), dir))
	}
	for _, r := range all {
		notes := notesOf(ctx, t, r)
		require.Contains(t, notes, "last")
		require.Contains(t, notes, "restored")
	}
}
