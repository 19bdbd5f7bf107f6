package storage

import (
	"sync"
	"sync/atomic"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/durable"
	"paxon/register"
)

// begin skips some instances, perhaps none.
func (d *delivering) begin(s *Storage) {
	d.next += []uint64{0, 1, 1, 2, 50, 1 << 33}[d.rng.IntN(6)]
	d.mayHave.Store(d.next)
	d.below.Store(d.next)
	s.History.Begin(register.Instance(d.next))
}

// A segment may end between the index record of Begin and the entry that forgets the older ones.
func TestBeginAtTheEndOfASegment(t *testing.T) {
	for room := int64(0); room < 2*sizeOf(0); room += 12 {
		fs := vfs.NewCrashableMem()
		s := openDelivering(t, fs)
		s.History.Append(batchOf(1), false)
		require.NoError(t, forceHistory(s.History))
		s.forcer.close()
		log := s.forcer.log
		log.size = log.w.position() + room
		require.NoError(t, s.forcer.history.begin(90))
		next := uint64(2)
		if at, _ := log.live.space(indexSpace).records.get(89); at.seg != log.active {
			next = 90 // The end of the segment has forced the record.
		}
		again := openDelivering(t, fs.CrashClone(vfs.CrashCloneCfg{}))
		newDelivering(0).check(t, again, next, next, next)
		require.NoError(t, again.Close())
		require.NoError(t, s.Close())
	}
}

func TestBeginFreesSegmentsAndKeepsRecords(t *testing.T) {
	for _, volatile := range []bool{false, true} {
		opts := testOptions(vfs.NewMem())
		opts.Volatile, opts.TailBytes = volatile, 1
		segments := func() int {
			names, err := opts.FS.List(testDir + "/" + logName)
			require.NoError(t, err)
			return len(names)
		}
		s, err := Open(testDir, testIdentity, opts)
		require.NoError(t, err)
		if !volatile {
			s.Put(BatchSpace, 1000, batchOf(1000))
		}
		for range 200 {
			s.History.Append(patterned(4000, 1), false)
			require.NoError(t, forceHistory(s.History))
		}
		require.Greater(t, segments(), 90)
		require.Panics(t, func() { s.History.Begin(100) })
		s.History.Begin(1000)
		for l := uint64(1000); l < 1100; l++ {
			s.History.Append(batchOf(l), l == 1000 && !volatile)
			require.NoError(t, forceHistory(s.History))
		}
		require.Less(t, segments(), 40)
		if !volatile {
			require.NoError(t, s.Close())
			s = openTest(t, opts.FS)
			require.Equal(t, []string{"0/1000=" + string(batchOf(1000))}, contents(s, BatchSpace))
		}
		newDelivering(0).check(t, s, 1100, 1000, 1100)
		require.NoError(t, s.Close())
	}
}

func TestReadersBesideBegin(t *testing.T) {
	s, d := openDelivering(t, vfs.NewMem()), newDelivering(4)
	var ended atomic.Bool
	var reader sync.WaitGroup
	reader.Go(func() {
		for !ended.Load() && !t.Failed() {
			first, next := s.History.Bounds()
			assert.LessOrEqual(t, uint64(next-first), uint64(50))
			assert.NoError(t, s.History.Stored(first, func(l register.Instance, b register.Value) bool {
				return assert.Equal(t, string(batchOf(uint64(l))), string(b))
			}))
		}
	})
	for range 40 {
		for range 50 {
			d.step(t, s)
		}
		d.begin(s)
	}
	ended.Store(true)
	reader.Wait()
	require.NoError(t, s.Close())
}

func TestANewDirectoryMayHaveTheFilesOfAMachine(t *testing.T) {
	fs := vfs.NewMem()
	require.NoError(t, durable.MakeDir(fs, testDir+"/machine"))
	require.NoError(t, durable.Replace(fs, testDir+"/origin.json", []byte("{}")))
	for range 2 {
		require.NoError(t, openTest(t, fs).Close())
	}
}
