package disks_test

import (
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node/disks"
	"paxon/process"
)

func timeout(d time.Duration) func(*disks.Config[string]) {
	return func(c *disks.Config[string]) { c.Timeout = d }
}

// A read takes a while for each of three blocks, on a virtual clock.
func TestAHungDiskFailsAndASlowOneDoesNot(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		paths, delay := format(t, 1), 4*time.Second
		for _, p := range (ids{1, 2, 3}) {
			e, shut := open(t, p, paths)
			e.write(0, 1, "v")
			shut()
		}
		e, _ := open(t, 4, paths, timeout(5*time.Second), func(c *disks.Config[string]) {
			c.Decode = func(b []byte) (string, error) { <-time.After(delay); return string(b), nil }
		})
		require.Len(t, e.read(0, 1), 3)
		require.Empty(t, e.reports)

		delay = 20 * time.Second
		e.Read(0, 1, func(blocks) {})
		require.ErrorContains(t, (<-e.reports).err, "has not answered for 5s")
		require.Error(t, e.Status()[0].Err)
		e.read(0, 2)
		require.NoError(t, e.Status()[0].Err)
		require.NoError(t, (<-e.reports).err)
		require.Empty(t, e.reports, "the later blocks are no slower than the first")

		<-time.After(time.Minute)
		e.read(0, 1)
		require.NotEmpty(t, e.reports, "the time-out is short again")
	})
}

// A read is equally slow for each of three blocks. The disk always fails during the first one.
func TestALateAnswerLengthensTheTimeOutByAMinuteAtMost(t *testing.T) {
	for delay, wantFailures := range map[time.Duration]int{63 * time.Second: 1, 68 * time.Second: 3} {
		synctest.Test(t, func(t *testing.T) {
			paths := format(t, 1)
			for _, p := range (ids{1, 2, 3}) {
				e, shut := open(t, p, paths)
				e.write(0, 1, "v")
				shut()
			}
			e, _ := open(t, 4, paths, timeout(5*time.Second), func(c *disks.Config[string]) {
				c.Decode = func(b []byte) (string, error) {
					<-time.After(delay)
					return string(b), nil
				}
			})
			require.Len(t, e.read(0, 1), 3)
			failures := 0
			for len(e.reports) > 0 {
				report := <-e.reports
				if report.err != nil {
					failures++
				}
			}
			require.Equal(t, wantFailures, failures, "with %v for each block", delay)
		})
	}
}

// The limit on the size of files leaves room for short blocks.
func TestAFullDiskFailsUntilItHasRoom(t *testing.T) {
	var limit syscall.Rlimit
	require.NoError(t, syscall.Getrlimit(syscall.RLIMIT_FSIZE, &limit))
	mend := func() { require.NoError(t, syscall.Setrlimit(syscall.RLIMIT_FSIZE, &limit)) }
	defer mend()
	require.NoError(t, syscall.Setrlimit(syscall.RLIMIT_FSIZE, &syscall.Rlimit{Cur: 4 << 20, Max: limit.Max}))
	synctest.Test(t, func(t *testing.T) {
		e, _ := open(t, 1, format(t, 1))
		e.write(0, 1, "short")
		cancel := e.Write(0, 1, strings.Repeat("long", 1<<20), func() { t.Error("it has no room") })
		require.ErrorIs(t, (<-e.reports).err, syscall.EFBIG)
		cancel()
		require.Equal(t, blocks{{Owner: 1, Block: "short"}}, e.read(0, 1))
		e.write(0, 2, "short")
		require.Error(t, e.Status()[0].Err)
		require.Empty(t, e.reports)
		mend()
		require.NoError(t, (<-e.reports).err, "no request is needed")
	})
}

func TestAnIdleProcessNoticesThatADiskTakesNoWrite(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		paths := format(t, 1)
		e, _ := open(t, 1, paths)
		obstacle := filepath.Join(paths[0], "p1", "probe.tmp")
		require.NoError(t, os.MkdirAll(obstacle, 0o755))
		e.Share(process.Sharing{Changed: true})
		require.ErrorIs(t, (<-e.reports).err, syscall.EISDIR)
		require.NoError(t, os.Remove(obstacle))
		require.NoError(t, (<-e.reports).err)
		require.Equal(t, []string{"lock"}, filesOf(t, paths[0], "p1"))
	})
}
