package released_test

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/internal/origin"
	"paxon/machine"
	"paxon/node"
	"paxon/node/released"
	"paxon/node/storage"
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

// lineageDamages are those of a lineage.json of the archive twice.
func lineageDamages() map[string]func(t *testing.T, path string) {
	write := func(change func(text []byte)) func(*testing.T, string) {
		return func(t *testing.T, path string) {
			t.Helper()
			text, err := os.ReadFile(path)
			require.NoError(t, err)
			change(text)
			require.NoError(t, os.WriteFile(path, text, 0o600))
		}
	}
	return map[string]func(*testing.T, string){
		"zeros": write(func(text []byte) { clear(text) }),
		"bit":   write(func(text []byte) { text[bytes.LastIndexByte(text, '+')+3] ^= 1 }),
		"missing": func(t *testing.T, path string) {
			t.Helper()
			require.NoError(t, os.Remove(path))
		},
	}
}

// The first start takes the origin over into identity.json. Before that, damage is reported.
func TestADamagedLineageMovesNoMessage(t *testing.T) {
	for name, damage := range lineageDamages() {
		t.Run(name, func(t *testing.T) {
			dir, config := released.Unpack(t, "twice"), node.Config{Cluster: twiceName}
			require.NoError(t, open(t, config, dir, "p", 1)[0].Close())
			for id, started := range map[process.ID]bool{1: true, 2: false} {
				own := filepath.Join(dir, id.String())
				damage(t, filepath.Join(own, "lineage.json"))
				survivor, err := node.OpenSurvivor(own, storage.Options{})
				require.NoError(t, err)
				require.NoError(t, survivor.Close())
				require.Equal(t, started, len(survivor.Restores) == 2)
				require.Equal(t, !started, survivor.Unplaced)
			}
			requireDelivers(t.Context(), t, open(t, config, dir, "p", 1)[0], messages(t, dir))

			config.Process, config.Dir, config.Peers = 2, filepath.Join(dir, "p2"), peers(t)
			_, err := node.Open(config)
			require.ErrorContains(t, err, "copy that file from another process")
		})
	}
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
