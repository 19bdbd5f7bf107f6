package disks_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node/disks"
)

func unchanging(c *disks.Config[string]) { c.Equal = func(a, b string) bool { return a == b } }

// decoding calls a function whenever a block is read from a disk.
func decoding(call func(block string)) func(*disks.Config[string]) {
	return func(c *disks.Config[string]) {
		c.Decode = func(b []byte) (string, error) { call(string(b)); return string(b), nil }
	}
}

// grouping opens p1 on one disk, which stands still while together makes requests. A block of p2 is "seen"
// at key 100.
func grouping(t *testing.T, paths []string, seen func()) (p1 *end, together func(requests func())) {
	t.Helper()
	p2, shut := open(t, 2, paths)
	p2.write(0, 99, "gate")
	p2.write(0, 100, "seen")
	shut()
	gate := make(chan bool)
	p1, _ = open(t, 1, paths, unchanging, decoding(func(block string) {
		switch block {
		case "gate":
			gate <- true
			<-gate
		case "seen":
			seen()
		}
	}))
	return p1, func(requests func()) {
		p1.Read(0, 99, func(blocks) {})
		<-gate
		requests()
		gate <- true
	}
}

func TestWritesShareAnFsyncAndAreDurableBeforeARead(t *testing.T) {
	var p1 *end
	var before, atRead uint64
	p1, together := grouping(t, format(t, 1), func() { atRead = p1.Status()[0].Forces })
	together(func() {
		before = p1.Status()[0].Forces
		for key := range uint64(20) {
			p1.Write(0, 100+key, "v", func() {})
		}
		p1.Read(0, 100, func(blocks) {})
	})
	p1.read(0, 1)
	require.EqualValues(t, 21, atRead-before)
}

func TestFsyncsAreTimed(t *testing.T) {
	p1, together := grouping(t, format(t, 1), nil)
	var before disks.Status
	together(func() {
		before = p1.Status()[0]
		p1.Write(0, 1, "v", func() {})
	})
	p1.read(0, 1)
	require.Greater(t, p1.Status()[0].Forcing, before.Forcing)
}

func TestAGroupKeepsTheOrderOfAKey(t *testing.T) {
	p1, together := grouping(t, format(t, 1), nil)
	var seen []blocks
	together(func() {
		for _, block := range []string{"a", "b", "c"} {
			p1.Read(0, 1, func(found blocks) { seen = append(seen, found) })
			p1.Write(0, 1, block, func() {})
		}
		p1.Write(0, 1, "d", func() {})
	})
	for range 2 { // From memory, and from the disk.
		require.Equal(t, blocks{{Owner: 1, Block: "d"}}, p1.read(0, 1))
	}
	require.Equal(t, []blocks{nil, {{Owner: 1, Block: "a"}}, {{Owner: 1, Block: "b"}}}, seen)
}

func TestAFailedWriteOfAGroupIsNeitherDoneNorRead(t *testing.T) {
	paths := format(t, 1)
	p1, together := grouping(t, paths, nil)
	p1.write(0, 2, "old")
	require.NoError(t, os.Mkdir(filepath.Join(paths[0], "p1", "2.tmp"), 0o755))
	done, cancel := 0, func() {}
	together(func() {
		p1.Write(0, 1, "new", func() { done++ })
		cancel = p1.Write(0, 2, "new", func() { t.Error("it has failed") })
		p1.Write(0, 3, "new", func() { done++ })
	})
	require.ErrorContains(t, (<-p1.reports).err, "2.tmp")
	for done == 0 {
		(<-p1.calls)()
	}
	cancel()
	require.Equal(t, blocks{{Owner: 1, Block: "old"}}, p1.read(0, 2))
	require.Equal(t, 2, done)
}

func TestAKeptBlockIsThatOfItsDiskAndGoesWithIt(t *testing.T) {
	paths := format(t, 2)
	p1, shut := open(t, 1, paths, unchanging, decoding(func(string) { t.Error("it was not kept") }))
	p1.write(0, 1, "a")
	p1.write(0, 2, "a")
	p1.write(1, 2, "b")
	p1.drop(2)
	for range 2 {
		require.False(t, p1.answers(1))
		require.Empty(t, p1.read(1, 3))
		require.Equal(t, blocks{{Owner: 1, Block: "a"}}, p1.read(0, 2))
		require.Equal(t, blocks{{Owner: 1, Block: "b"}}, p1.read(1, 2))
		shut()
		p1, shut = open(t, 1, paths, unchanging)
	}
}

// On NFS, a directory that stays open keeps showing its old files. Here it does so because another one takes
// its name. That happens between two groups, and in the middle of one.
func TestEachReadOpensTheDirectoriesAnew(t *testing.T) {
	paths, later := format(t, 1), [][]string{format(t, 1), format(t, 1)}
	for i, disk := range later {
		p3, shut := open(t, 3, disk)
		p3.write(0, 1, "of 3")
		p3.drop(uint64(2 * i))
		shut()
	}
	p3, shut := open(t, 3, paths)
	p3.read(0, 1)
	shut()
	become := func(disk []string) {
		require.NoError(t, os.Rename(paths[0]+"/p3", disk[0]+"/old"))
		require.NoError(t, os.Rename(disk[0]+"/p3", paths[0]+"/p3"))
	}
	p1, together := grouping(t, paths, func() { become(later[1]) })
	require.Empty(t, p1.read(0, 1))
	become(later[0])
	p1.write(0, 1, "of 1")
	require.Len(t, p1.read(0, 1), 2)
	together(func() {
		p1.Read(0, 2, func(blocks) {})
		p1.Read(0, 100, func(blocks) {})
		p1.Read(0, 1, func(blocks) { t.Error("it has missed the fence") })
	})
	p1.read(0, 2)
}
