package storage

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"
)

const identityPath = testDir + "/" + identityName

func formatOf(t *testing.T, fs vfs.FS) int {
	t.Helper()
	f, err := readIdentity(fs, identityPath)
	require.NoError(t, err)
	return f.Format
}

// afterRestart closes s, and returns the records of BatchSpace that the next start finds.
func afterRestart(t *testing.T, s *Storage, fs vfs.FS) []string {
	t.Helper()
	require.NoError(t, s.Close())
	s = openTest(t, fs)
	defer func() { require.NoError(t, s.Close()) }()
	return contents(s, BatchSpace)
}

// nextSegment makes everything durable, and closes the active segment, which it returns.
func nextSegment(t *testing.T, s *Storage) *segment {
	t.Helper()
	inline, err := s.ForceNow()
	require.True(t, inline)
	require.NoError(t, err)
	closed := s.forcer.log.active
	require.NoError(t, s.forcer.log.roll(0))
	return closed
}

func TestAnAmendmentOutlastsARestart(t *testing.T) {
	fs := vfs.NewMem()
	s := openTest(t, fs)
	s.PutValue(BatchSpace, 1, []byte("("), []byte("value"), []byte(")"))
	forced(t, s)
	s.Amend(BatchSpace, 1, []byte("[["), []byte("]]]"))
	require.Equal(t, []string{"0/1=[[value]]]"}, afterRestart(t, s, fs))
}

func TestAnAmendmentNeedsOnlyTheOpenSegment(t *testing.T) {
	fs := vfs.NewMem()
	s := openTest(t, fs)
	s.Put(BatchSpace, 1, []byte("value"))
	forced(t, s)
	require.NoError(t, fs.Rename(testDir, "away"))
	s.Amend(BatchSpace, 1, []byte("["), []byte("]"))
	forced(t, s)
	require.NoError(t, fs.Rename("away", testDir))
	require.Equal(t, []string{"0/1=[value]"}, afterRestart(t, s, fs))
}

// A build that cannot read the records must not lock out the one that wrote them.
func TestOnlyStampRaisesTheFormat(t *testing.T) {
	fs := vfs.NewMem()
	s := openTest(t, fs)
	require.Equal(t, 4, formatOf(t, fs))
	require.NoError(t, s.identity.change(func(f *identityFile) { f.Format = formatVersion }))
	require.NoError(t, s.Close())
	s = openTest(t, fs)
	require.Equal(t, 2, formatOf(t, fs))
	require.NoError(t, s.Stamp())
	require.NoError(t, s.Close())
	require.Equal(t, 4, formatOf(t, fs))
}

func TestALaterFormatIsRefused(t *testing.T) {
	fs := vfs.NewMem()
	s := openTest(t, fs)
	require.NoError(t, s.identity.change(func(f *identityFile) { f.Format = originVersion + 1 }))
	require.NoError(t, s.Close())
	const refusal = "format 6, not to format 2 to 5: keep the directory"
	_, err := Open(testDir, testIdentity, testOptions(fs))
	require.ErrorContains(t, err, refusal)
	_, err = OpenStopped(testDir, testOptions(fs))
	require.ErrorContains(t, err, refusal)
}

func TestAnAmendmentNeedsARecord(t *testing.T) {
	s := openTest(t, vfs.NewMem())
	s.Amend(BatchSpace, 7, []byte("head"), nil)
	require.ErrorContains(t, forceErr(s), "key 7 of space 0 is amended, but has no record")
	require.NoError(t, s.Close())
}

func TestAnAmendmentOutlastsTheFilesOfItsRecord(t *testing.T) {
	for name, dropped := range map[string][]int{"none": nil, "put": {0}, "amendment": {1}, "both": {1, 0}} {
		t.Run(name, func(t *testing.T) {
			fs := vfs.NewMem()
			s := openTest(t, fs)
			s.PutValue(BatchSpace, 1, []byte("old "), []byte("value"), nil)
			segments := []*segment{nextSegment(t, s)}
			s.Amend(BatchSpace, 1, []byte("newer "), []byte("!"))
			segments = append(segments, nextSegment(t, s))
			var copied []*segment
			for _, i := range dropped {
				copied = append(copied, segments[i])
			}
			require.NoError(t, s.forcer.log.copy(copied))
			nextSegment(t, s)
			for _, seg := range copied {
				require.False(t, s.forcer.log.has(seg.number))
			}
			require.Equal(t, []string{"0/1=newer value!"}, afterRestart(t, s, fs))
		})
	}
}

// The segments with the second put and with the forget are dropped. The first put and the amendment stay.
func TestAnAmendmentJoinsNoEarlierPut(t *testing.T) {
	const pins = 1 // A space whose records keep their segments.
	fs := vfs.NewMem()
	s := openTest(t, fs)
	s.PutValue(BatchSpace, 5, []byte("round 1 "), []byte("a"), nil)
	s.Put(pins, 1, nil)
	nextSegment(t, s)
	s.PutValue(BatchSpace, 5, []byte("round 2 "), []byte("b"), nil)
	nextSegment(t, s)
	s.Amend(BatchSpace, 5, []byte("round 3 "), nil)
	s.Put(pins, 2, nil)
	nextSegment(t, s)
	s.Forget(BatchSpace, 6)
	s.Put(BatchSpace, 1, []byte("lets forgotten keys come back"))
	nextSegment(t, s)
	s.Put(BatchSpace, 1, []byte("low"))
	nextSegment(t, s)
	require.Equal(t, []string{"0/1=low"}, afterRestart(t, s, fs))
}
