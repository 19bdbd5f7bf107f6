package nodetest

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"
)

func TestOneInSoManyFsyncsIsSlow(t *testing.T) {
	for every, seconds := range map[int][]float64{1: {1, 1, 1, 1}, 2: {1, 0, 1, 0}, 3: {1, 0, 0, 1}} {
		synctest.Test(t, func(t *testing.T) {
			d := newDisk(vfs.NewMem(), newDrive())
			f, err := d.Create("file", vfs.WriteCategoryUnspecified)
			require.NoError(t, err)
			folder, err := d.OpenDir("")
			require.NoError(t, err)
			d.drive.fsyncs.set(time.Second, every)
			var took []float64
			for _, fsync := range []func() error{f.Sync, f.SyncData, folder.Sync, f.Sync} {
				begun := time.Now()
				require.NoError(t, fsync())
				took = append(took, time.Since(begun).Seconds())
			}
			require.Equal(t, seconds, took)
		})
	}
}

func TestAFailureEndsAnFsyncThatWaits(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newDisk(vfs.NewMem(), newDrive())
		f, err := d.Create("file", vfs.WriteCategoryUnspecified)
		require.NoError(t, err)
		d.drive.fsyncs.set(time.Hour, 1)
		begun := time.Now()
		time.AfterFunc(time.Second, func() { d.fail(ErrKilled) })
		require.ErrorIs(t, f.SyncData(), ErrKilled)
		require.Equal(t, time.Second, time.Since(begun))
	})
}
