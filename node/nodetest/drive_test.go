package nodetest

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"
)

// writeAside begins to write so many bytes to a new file. The channel gets the result.
func writeAside(t *testing.T, d *disk, name string, bytes int) <-chan error {
	t.Helper()
	f, err := d.Create(name, vfs.WriteCategoryUnspecified)
	require.NoError(t, err)
	result := make(chan error, 1)
	go func() {
		_, err := f.Write(make([]byte, bytes))
		result <- err
	}()
	synctest.Wait()
	return result
}

func TestTheWritesToADiskShareOneQueue(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newDisk(vfs.NewMem(), newDrive())
		d.drive.limit(100)
		begun := time.Now()
		long := writeAside(t, d, "long", 300)
		short := writeAside(t, d, "short", 100)
		require.NoError(t, <-long)
		require.Equal(t, 3*time.Second, time.Since(begun))
		require.NoError(t, <-short)
		require.Equal(t, 4*time.Second, time.Since(begun))
		require.EqualValues(t, 400, d.drive.written.Load())
	})
}

func TestANewRateHoldsForTheRestOfAWrite(t *testing.T) {
	for rate, rest := range map[int64]time.Duration{0: 0, 50: 4 * time.Second, 200: time.Second} {
		synctest.Test(t, func(t *testing.T) {
			d := newDisk(vfs.NewMem(), newDrive())
			d.drive.limit(100)
			result := writeAside(t, d, "file", 300)
			<-time.After(time.Second)
			changed := time.Now()
			d.drive.limit(rate)
			require.NoError(t, <-result)
			require.Equal(t, rest, time.Since(changed))
		})
	}
}

func TestAFailureEndsTheWritesThatWait(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newDisk(vfs.NewMem(), newDrive())
		d.drive.limit(1)
		begun := time.Now()
		served := writeAside(t, d, "served", 100)
		queued := writeAside(t, d, "queued", 100)
		d.fail(ErrKilled)
		require.ErrorIs(t, <-served, ErrKilled)
		require.ErrorIs(t, <-queued, ErrKilled)
		require.Zero(t, time.Since(begun))
		require.Zero(t, d.drive.written.Load())
	})
}

// The messages fill several segments, whose zeros would double the time and the bytes.
func TestADiskKeepsItsRateOverARestart(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const rate, seconds, slack = segmentBytes / 3, 10, 0.1
		c := New(t, Config{Processes: 1})
		c.LimitDisk(1, rate)
		c.PowerFailure()
		c.Start()
		c.Broadcast(1, nil)
		before := c.Written(1)
		begun := time.Now()
		for range seconds {
			c.Broadcast(1, make([]byte, rate))
		}
		require.InEpsilon(t, seconds*time.Second, time.Since(begun), slack)
		require.InEpsilon(t, seconds*rate, c.Written(1)-before, slack)
	})
}
