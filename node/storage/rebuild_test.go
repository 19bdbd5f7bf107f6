package storage

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/register"
)

// historyOf opens the storage, and returns the whole history.
func historyOf(t *testing.T, fs vfs.FS) (first register.Instance, batches []string) {
	t.Helper()
	s := openTest(t, fs)
	first, next := s.History.Bounds()
	require.NoError(t, s.History.Stored(first, func(_ register.Instance, b register.Value) bool {
		batches = append(batches, string(b))
		return true
	}))
	require.Len(t, batches, int(next-first))
	require.NoError(t, s.Close())
	return first, batches
}

// The directory of the history can be removed at any time. Open makes it anew from the log.
func TestTheHistoryIsMadeAnew(t *testing.T) {
	for seed := range uint64(40) {
		rng := rand.New(rand.NewPCG(seed, 0))
		fs := vfs.NewCrashableMem()
		for range 1 + rng.IntN(4) {
			s := openTest(t, fs)
			for range rng.IntN(400) {
				_, next := s.History.Bounds()
				batch := fmt.Appendf(nil, "batch %d %s", next, patterned(rng.IntN(60), 1))
				if put := rng.IntN(2) == 0; put {
					s.PutValue(BatchSpace, uint64(next), []byte("head"), batch, nil)
					s.History.Append(batch, true)
				} else {
					s.History.Append(batch, false)
				}
				switch rng.IntN(40) {
				case 0:
					require.NoError(t, forceHistory(s.History))
				case 1:
					flushTable(t, s)
				case 2:
					s.Forget(BatchSpace, uint64(next))
					s.History.Truncate(next - register.Instance(rng.Uint64N(uint64(next))))
				}
			}
			if rng.IntN(2) == 0 {
				require.NoError(t, s.Close())
				continue
			}
			crashed := crash(fs, rng)
			require.NoError(t, s.Close())
			fs = crashed
		}
		whole := copyOf(fs)
		require.NoError(t, fs.RemoveAll(testDir+"/"+historyName))
		first, batches := historyOf(t, whole)
		again, found := historyOf(t, fs)
		require.Equal(t, first, again, "seed %d", seed)
		require.Equal(t, batches, found, "seed %d", seed)
	}
}

// An index record can be alone in its segment, without a batch. That segment stays for as long as the
// batches of the record's rows: without it, the directory of the history could not be made anew.
func TestIndexRecordsStayWithTheirBatches(t *testing.T) {
	fs := vfs.NewCrashableMem()
	s := openTest(t, fs)
	fill := func(segments uint32) { // Only the last of these records is live.
		t.Helper()
		for last := s.forcer.log.active.number + segments; s.forcer.log.active.number < last; {
			s.Put(1, 1, patterned(1000, 1))
			forced(t, s)
		}
	}
	for _, batch := range []string{"first", "second", "third"} {
		s.History.Append([]byte(batch), false)
		forced(t, s)
		fill(1)
		require.NoError(t, forceHistory(s.History)) // The index record is in another segment than the batch.
		fill(3)
	}
	require.NoError(t, s.Close())
	require.NoError(t, fs.RemoveAll(testDir+"/"+historyName))
	first, batches := historyOf(t, fs)
	require.EqualValues(t, 1, first)
	require.Equal(t, []string{"first", "second", "third"}, batches)
}

// Damage in an old segment costs a rebuilt history only batches near it. Their error names the file.
func TestTheHistoryIsMadeAnewAroundDamage(t *testing.T) {
	const batches, damaged = 400, testDir + "/log/000002.seg"
	fs := vfs.NewMem()
	options := Options{FS: fs, SegmentBytes: 8 * blockBytes}
	s, err := Open(testDir, testIdentity, options)
	require.NoError(t, err)
	for l := range batches {
		s.History.Append(patterned(4000+l, 1), false)
		require.NoError(t, forceHistory(s.History))
		if l%20 == 0 {
			flushTable(t, s)
		}
	}
	require.NoError(t, s.Close())
	content, err := fs.UnsafeGetFileDataBuffer(damaged)
	require.NoError(t, err)
	clear(content[2*blockBytes+99 : 4*blockBytes+99])

	stopped, err := OpenStopped(testDir, options)
	require.NoError(t, err)
	lost := 0
	for l := range batches {
		err := stopped.Batches(register.Instance(l+1), func(_ register.Instance, b register.Value) bool {
			require.EqualValues(t, patterned(4000+l, 1), b)
			return false
		})
		if err != nil {
			require.ErrorContains(t, err, damaged+" is corrupt")
			lost++
		}
	}
	require.InDelta(t, 3*blockBytes/4100, lost, 3, "the batches of three blocks")
	require.NoError(t, stopped.Close())
}
