package disks_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node/disks"
	"paxon/process"
)

// replaced is the sharing of three disks after the second was replaced.
func replaced(second process.DiskState, by process.SharedDisk) process.Sharing {
	return process.Sharing{
		Changed: true, Processes: ids{1, 2}, Disks: []process.SharedDisk{{}, {State: second}, {}, by},
	}
}

func TestANewDiskWhereALostOneWas(t *testing.T) {
	paths := format(t, 3)
	p1, _ := open(t, 1, paths)
	p1.write(1, 1, "lost")
	require.NoError(t, os.RemoveAll(paths[1]))
	require.NoError(t, os.MkdirAll(filepath.Join(paths[1], "lost+found"), 0o755))
	fresh, err := p1.Prepare(paths[1])
	require.NoError(t, err)
	require.Equal(t, []string{"disk.json", "lost+found"}, filesOf(t, paths[1]))

	p2, _ := open(t, 2, paths)
	again, err := p2.Prepare(paths[1])
	require.NoError(t, err)
	require.Equal(t, fresh, again)
	for _, e := range []*end{p1, p2} {
		e.Share(replaced(process.DiskLeaving, fresh))
		e.Read(1, 1, func([]process.Block[string]) { t.Error("the new disk counts for the lost one") })
		require.Equal(t, 1, (<-e.reports).disk)
		e.write(3, 9, "v")
	}
	require.Len(t, p1.read(3, 9), 2)
	p1.Share(replaced(process.DiskRetired, fresh))
	var numbers []int
	for _, s := range p1.Status() {
		numbers = append(numbers, s.Number)
	}
	require.Equal(t, []int{1, 3, 4}, numbers)
}

func TestAfterAnEditTheDisksAreKnownByTheirIdentities(t *testing.T) {
	paths := format(t, 3)
	p1, _ := open(t, 1, paths)
	fresh, err := p1.Prepare(t.TempDir())
	require.NoError(t, err)
	p1.Share(replaced(process.DiskLeaving, fresh))
	for disk, block := range []string{"a", "b", "c", "d"} {
		p1.write(disk, 1, block)
	}

	// p2 has the new disk at another path, no longer lists disk 2, and starts while disk 3 is away.
	local := fresh.Path
	fresh.Path = filepath.Join(t.TempDir(), "elsewhere")
	require.NoError(t, os.Rename(paths[2], paths[2]+".away"))
	p2, _ := open(t, 2, []string{local, paths[2], paths[0]})
	require.NoError(t, os.Rename(paths[2]+".away", paths[2]))
	p2.Share(replaced(process.DiskLeaving, fresh))
	for disk, block := range map[int]string{0: "a", 2: "c", 3: "d"} {
		require.Equal(t, block, p2.read(disk, 1)[0].Block)
	}
	p2.Read(1, 1, func([]process.Block[string]) { t.Error("it has taken another disk for disk 2") })
	require.Equal(t, 1, (<-p2.reports).disk)

	p3, _ := open(t, 3, paths[:1])
	require.Equal(t, 3, p3.Count())
	p3.Read(1, 1, func([]process.Block[string]) {})
	require.ErrorContains(t, (<-p3.reports).err, "disk 2 of 3 is in none of the directories")

	copied := t.TempDir()
	require.NoError(t, os.CopyFS(copied, os.DirFS(local)))
	_, err = disks.Open(config(4, []string{paths[0], local, copied}))
	require.ErrorAs(t, err, new(*disks.DuplicateError))
	_, err = disks.Open(config(4, []string{paths[0], local, format(t, 3)[2]}))
	require.ErrorAs(t, err, new(*disks.IdentityError))
}

func TestPrepareRefuses(t *testing.T) {
	paths, full := format(t, 1), t.TempDir()
	p1, _ := open(t, 1, paths)
	stranger, _ := open(t, 1, format(t, 1))
	foreign, err := stranger.Prepare(t.TempDir())
	require.NoError(t, err)
	for _, path := range []string{paths[0], foreign.Path} {
		_, err = p1.Prepare(path)
		require.ErrorAs(t, err, new(*disks.FormattedError))
	}
	_, err = p1.Prepare(filepath.Join(full, "missing"))
	require.ErrorIs(t, err, os.ErrNotExist)
	require.NoError(t, os.WriteFile(filepath.Join(full, "notes"), nil, 0o644))
	_, err = p1.Prepare(full)
	require.EqualError(t, err, full+" is not empty: it has notes")
	require.Equal(t, []string{"notes"}, filesOf(t, full))
}

// The fixture is disk 4 of a cluster whose p1 has retired.
func TestADiskOfFormat3Opens(t *testing.T) {
	path, calls := t.TempDir(), make(chan func(), 100)
	require.NoError(t, os.CopyFS(path, os.DirFS("testdata/format3")))
	c, fence := config(3, []string{path}), uint64(0)
	c.Cluster, c.Fenced = "demo", func(below uint64) { fence = below }
	c.Post = func(call func()) bool { calls <- call; return true }
	d, err := disks.Open(c)
	require.NoError(t, err)
	defer d.Close(time.Minute)
	d.Share(process.Sharing{Disks: []process.SharedDisk{3: {Name: "Y5CVFLMRK7GL4PYGJQRCKI4STQ"}}})
	d.Read(3, 100, func([]process.Block[string]) { t.Error("it has missed a block of p1") })
	blocks := (&end{Disks: d, calls: calls}).read(3, 179)
	require.Len(t, blocks, 1)
	require.Contains(t, blocks[0].Block, "three")
	require.Greater(t, fence, uint64(100))
}
