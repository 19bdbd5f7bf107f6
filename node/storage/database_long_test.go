//go:build long

package storage

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/stretchr/testify/require"
)

// The first start is killed at each of its writes, and loses power there.
func TestTheFirstStartCrashesAtEveryWrite(t *testing.T) {
	fs, database := earlier(t, func(s *Storage) {
		withAGap(t)(s)
		withBatches(t, fileRows)(s)
	})
	var clones []*vfs.MemFS
	rng := rand.New(rand.NewPCG(1, 1))
	crashing := errorfs.Wrap(fs, errorfs.InjectorFunc(func(op errorfs.Op) error {
		ours := strings.HasPrefix(op.Path, testHistory) || strings.Contains(op.Path, savedName)
		isCell := op.Kind == errorfs.OpFileWriteAt
		if ours && op.Kind.ReadOrWrite() == errorfs.OpIsWrite && (!isCell || rng.IntN(40) == 0) {
			clones = append(clones, copyOf(fs), crash(fs, rng), fs.CrashClone(vfs.CrashCloneCfg{}))
		}
		return nil
	}))
	_, err := database.save(crashing)
	require.NoError(t, err)
	saving := len(clones)
	s, err := Open(testDir, testIdentity, earlierOptions(crashing))
	require.NoError(t, err)
	require.NoError(t, s.Close())
	require.Greater(t, len(clones)-saving, 60)
	for i, clone := range append(clones, fs.CrashClone(vfs.CrashCloneCfg{})) {
		requireOneIndex(t, clone)
		if i < saving {
			_, err := database.save(clone)
			require.NoError(t, err)
		}
		requireWhole(t, clone, len(database))
	}
}
