package disks_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
)

type ids = []process.ID

// forget forgets the keys below one, and waits for disk 0.
func (e *end) forget(below uint64) {
	e.Forget(below)
	e.settle()
}

func filesOf(t *testing.T, path ...string) (names []string) {
	t.Helper()
	entries, err := os.ReadDir(filepath.Join(path...))
	require.NoError(t, err)
	for _, e := range entries {
		names = append(names, e.Name())
	}
	return names
}

func TestAReadFindsTheBlocksOfStrangers(t *testing.T) {
	paths := format(t, 1)
	p1, _ := open(t, 1, paths)
	require.Empty(t, p1.read(0, 7))
	for _, p := range (ids{10, 4}) {
		e, _ := open(t, p, paths)
		e.write(0, 7, p.String())
	}
	for _, other := range []string{"lost+found", "p04", "p0", "4"} {
		require.NoError(t, os.Mkdir(filepath.Join(paths[0], other), 0o755))
	}
	want := []process.Block[string]{{Owner: 4, Block: "p4"}, {Owner: 10, Block: "p10"}}
	require.Equal(t, want, p1.read(0, 7))
}

func TestTheFormatRisesBeforeAConfigurationIsWritten(t *testing.T) {
	paths := format(t, 2)
	p1, _ := open(t, 1, paths)
	p1.write(0, 1, "v")
	require.Contains(t, contentOf(t, paths[0], "disk.json"), `"format":1`)
	p1.write(0, 2, configuration)
	require.Contains(t, contentOf(t, paths[0], "disk.json"), `"format":3`)
	p1.drop(2)
	require.Contains(t, contentOf(t, paths[0], "disk.json"), `"format":3`, "a fence has lowered it")

	p1.Share(process.Sharing{Changed: true, Processes: ids{1}})
	p1.write(1, 3, "v")
	require.Contains(t, contentOf(t, paths[1], "disk.json"), `"format":3`, "it has no configuration")
}

func TestBlocksWaitForANewcomer(t *testing.T) {
	paths := format(t, 1)
	p1, _ := open(t, 1, paths)
	p4, _ := open(t, 4, paths)
	p1.write(0, 1, "v")
	p1.Share(process.Sharing{Changed: true, Processes: ids{1, 4}})
	p1.forget(2)
	require.Len(t, p4.read(0, 1), 1)
	p4.forget(2)
	p1.forget(2)
	require.NoFileExists(t, filepath.Join(paths[0], "p1", "1"))
	p5, _ := open(t, 5, paths)
	require.False(t, p5.answers(1))
}

func TestTheBlocksOfARetiredProcessGo(t *testing.T) {
	paths := format(t, 1)
	p1, _ := open(t, 1, paths)
	p2, stop := open(t, 2, paths)
	p2.write(0, 1, "v")
	p2.write(0, 5, "v")
	p2.forget(1)
	p1.Share(process.Sharing{Changed: true, Processes: ids{1}, Retired: ids{2, 3}, From: 9})
	p1.forget(4)
	require.Equal(t, []string{"1", "5", "floor", "lock"}, filesOf(t, paths[0], "p2"), "it still runs")
	stop()
	p1.forget(4)
	require.Len(t, p1.read(0, 5), 1)
	p1.forget(9)
	require.Equal(t, []string{"fence", "lock"}, filesOf(t, paths[0], "p2"))
	require.Empty(t, p1.reports)

	p2, _ = open(t, 2, paths)
	require.False(t, p2.answers(1))
	require.False(t, p2.answers(5))
}
