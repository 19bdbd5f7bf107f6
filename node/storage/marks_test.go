package storage

import (
	"math/rand/v2"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/internal/durable"
	"paxon/process"
)

// vote makes a record of some bytes durable, and returns the mark after it.
func vote(t *testing.T, s *Storage, bytes int) Mark {
	t.Helper()
	s.Put(3, 1, make([]byte, bytes))
	forced := make(chan error)
	s.Force(func(err error) { forced <- err })
	require.NoError(t, <-forced)
	return s.Mark()
}

// The records have all lengths, so crashes come at the ends of blocks, and after a new segment has begun.
func TestACrashKeepsEachMarkAndASnapshotLacksTheNext(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	fs := vfs.NewCrashableMem()
	s := openTest(t, fs)
	var last Mark
	for range 60 {
		last = vote(t, s, 1+random.IntN(blockBytes/2))
		s.Put(3, 2, []byte("not forced"))
		snapshot := openTest(t, crash(fs, random))
		require.True(t, snapshot.Reached(last), "%+v", last)
		next := vote(t, s, 1)
		require.False(t, snapshot.Reached(next), "%+v", next)
		require.NoError(t, snapshot.Close())
	}
	require.Greater(t, last.Segment, uint32(2))
	require.True(t, s.Reached(Mark{}), "a peer has heard no mark")
	require.True(t, s.Reached(s.Mark()))
	ahead := s.Mark()
	ahead.End++
	require.False(t, s.Reached(ahead), "the memory of the process was put back too")
	require.NoError(t, s.Close())
}

func TestNoNumberOfStartsClearsASnapshot(t *testing.T) {
	fs := vfs.NewCrashableMem()
	s := openTest(t, fs)
	snapshot := crash(fs, rand.New(rand.NewPCG(1, 1)))
	lacked := vote(t, s, 1)
	require.NoError(t, s.Close())

	s = openTest(t, snapshot)
	require.NoError(t, s.Accuse(2, lacked.Incarnation))
	for range maxStarts + 1 {
		require.NoError(t, s.starts.begin(s.incarnation+1, watermark{number: 9}))
		s.incarnation++
	}
	require.LessOrEqual(t, len(s.starts.file.Load().Ends), maxStarts+1)
	require.False(t, s.Reached(lacked))
	require.Equal(t, []process.ID{2}, s.Accusers())
	require.NoError(t, s.Clear(2))
	require.Empty(t, s.Accusers())
	require.NoError(t, s.Close())
}

func TestTheNewestMarkOfAPeerIsSavedOnce(t *testing.T) {
	fs := vfs.NewCrashableMem()
	s := openTest(t, fs)
	newest := Mark{Incarnation: 2, Segment: 1, End: 50}
	for _, m := range []Mark{{1, 3, 90}, newest, {2, 1, 40}} {
		s.NoteMark(2, m)
	}
	require.NoError(t, s.SaveMarks())
	written := s.starts.file.Load()
	require.NoError(t, s.SaveMarks())
	require.Same(t, written, s.starts.file.Load())
	again := openTest(t, crash(fs, rand.New(rand.NewPCG(1, 1))))
	require.Equal(t, newest, again.MarkOf(2))
	require.NoError(t, again.Close())
	require.NoError(t, s.Close())
}

func TestStartsHaveFormat1(t *testing.T) {
	const fixture = `{"format":1,"own":{"1":"A","2":"B"},"peers":{"2":{"incarnation":4,"lot":"C"}},` +
		`"ends":[{"incarnation":1,"segment":2,"end":300}],` +
		`"marks":{"2":{"incarnation":4,"segment":5,"end":600}},"accusers":{"3":1},"checksum":"969da58e"}`
	fs := vfs.NewMem()
	require.NoError(t, durable.Replace(fs, startsName, []byte(fixture)))
	read, err := openStarts(fs, startsName)
	require.NoError(t, err)
	s := &Storage{starts: read, incarnation: 2}
	require.True(t, s.Reached(Mark{1, 2, 300}))
	require.False(t, s.Reached(Mark{1, 2, 301}))
	require.Equal(t, Mark{4, 5, 600}, s.MarkOf(2))
	require.Equal(t, []process.ID{3}, s.Accusers())

	later := startsFile{Format: startsFormat + 1}
	require.NoError(t, writeSummed(fs, startsName, &later, &later.Checksum))
	_, err = openStarts(fs, startsName)
	require.ErrorContains(t, err, "has format 2, expected at most 1")
}
