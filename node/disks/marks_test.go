package disks

import (
	"os"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
)

const stagedKey = 17

func writeVersion(a *attached, version int) error {
	file := putChecksum(append(header(stagedKey, a.self), byte(version)))
	v := &volume{attached: a}
	return v.write([]*request{{key: stagedKey, file: file}})
}

func decodeVersion(block []byte) (int, error) { return int(block[0]), nil }

func readVersion(a *attached) (int, error) {
	blocks, _, err := read(a, stagedKey, process.Sharing{}, decodeVersion)
	if len(blocks) == 0 {
		return 0, err
	}
	return blocks[0].Block, err
}

func TestNoInterleavingHidesABlock(t *testing.T) {
	s := stage{t: t, write: writeVersion, read: readVersion}
	s.run(nil, 0)
}

func TestNoInterleavingHidesAFence(t *testing.T) {
	s := stage{t: t}
	s.write = func(a *attached, version int) error { return a.raiseFence(uint64(version)) }
	s.read = func(a *attached) (int, error) {
		_, fence, err := read(a, 0, process.Sharing{}, decodeVersion)
		return int(fence), err
	}
	s.run(nil, 0)
}

func TestNoInterleavingHidesTheIdentity(t *testing.T) {
	s := stage{t: t}
	s.write = func(a *attached, format int) error {
		defer a.close()
		require.NoError(t, a.begin())
		require.FileExists(t, a.path+"/"+identityName, "builds without marks look nowhere else")
		return a.raiseFormat(format)
	}
	s.read = func(a *attached) (int, error) {
		id, err := readIdentity(a, a.path)
		return id.Format, err
	}
	s.run(contents{identityName: string(founding("test", "set", 0, 1).checksummed())}, formatVersion)
}

func TestAFailedSecondRenameKeepsTheBlock(t *testing.T) {
	root := diskWith(t, nil)
	require.NoError(t, writeVersion(attachedBy(1, root, root), 1))
	failing := twoRenames{Root: root, observe: func() {}, second: syscall.EIO}
	require.ErrorIs(t, writeVersion(attachedBy(1, root, failing), 2), syscall.EIO)
	version, err := readVersion(attachedBy(2, root, root))
	require.NoError(t, err)
	require.Equal(t, 2, version)
}

// Commit ca14b2e5 has written the fixture, with testdata/writer_test.go. The block and the fence have only
// their marks and their temporary files.
func TestReleasedMarksLeadToTheBlockAndTheFence(t *testing.T) {
	root, err := os.OpenRoot(t.TempDir())
	require.NoError(t, err)
	defer root.Close()
	require.NoError(t, os.CopyFS(root.Name(), os.DirFS("testdata/marks")))
	reader := attachedBy(2, root, root)
	version, err := readVersion(reader)
	require.NoError(t, err)
	require.Equal(t, 2, version)
	_, fence, err := read(reader, 0, process.Sharing{}, decodeVersion)
	require.NoError(t, err)
	require.EqualValues(t, 2, fence)
}

func TestAMarkWithoutItsBlockFailsTheDiskAboveTheFence(t *testing.T) {
	root := diskWith(t, contents{"p1/017": "", "p1/17.tmp": "torn"})
	reader := attachedBy(2, root, root)
	_, err := readVersion(reader)
	require.ErrorContains(t, err, "17 is missing, but its mark 017")

	require.NoError(t, attachedBy(1, root, root).raiseFence(stagedKey+1))
	_, fence, err := read(reader, stagedKey, process.Sharing{}, decodeVersion)
	require.NoError(t, err)
	require.EqualValues(t, stagedKey+1, fence)
}

func TestOnlyNFSHasMarksAndTheyGoWithTheirBlocks(t *testing.T) {
	for onNFS, want := range map[bool][]string{true: {"p1/17", "p1/017"}, false: {"p1/17"}} {
		root := diskWith(t, nil)
		writer := attachedBy(1, root, root)
		writer.onNFS = onNFS
		require.NoError(t, writeVersion(writer, 1))
		require.NoError(t, writer.raiseFence(1))
		names, _, err := blocksOf(root, 1, stagedKey+1)
		require.NoError(t, err)
		require.ElementsMatch(t, want, names)
	}
}

// noBlindOpens fails a test at each attempt to open a missing file.
type noBlindOpens struct {
	*os.Root
	t *testing.T
}

func (n noBlindOpens) OpenFile(name string, flag int, mode os.FileMode) (*os.File, error) {
	f, err := n.Root.OpenFile(name, flag, mode)
	require.NoError(n.t, err, "an NFS client may keep this answer after the file is made")
	return f, err
}

func TestAReaderOnNFSOpensNoMissingFile(t *testing.T) {
	root := diskWith(t, nil)
	version, err := readVersion(attachedBy(2, root, noBlindOpens{root, t}))
	require.NoError(t, err)
	require.Zero(t, version)
}

func TestAStaleListingHidesNoKnownProcess(t *testing.T) {
	root := diskWith(t, nil)
	require.NoError(t, writeVersion(attachedBy(1, root, root), 1))
	for _, sharing := range []process.Sharing{
		{Processes: []process.ID{1, 2}},
		{Processes: []process.ID{2}, Retired: []process.ID{1}, From: stagedKey + 1},
	} {
		reader := attachedBy(2, root, root)
		reader.listed = []process.ID{2}
		blocks, _, err := read(reader, stagedKey, sharing, decodeVersion)
		require.NoError(t, err)
		require.Equal(t, []process.Block[int]{{Owner: 1, Block: 1}}, blocks)
	}
}
