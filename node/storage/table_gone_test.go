package storage

import (
	"io"
	"slices"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"
)

// These tests are about the last backup of a process whose directory was moved or removed.

// flushRow writes the row of an instance into its file.
func flushRow(t *testing.T, table *rowTable, l uint64) {
	t.Helper()
	table.set(l, []row{{length: uint32(l)}})
	<-table.flush()
	require.NoError(t, table.failure.get())
}

func requireRow(t *testing.T, table *rowTable, l uint64) {
	t.Helper()
	rows, err := table.read(l, l+1, 0)
	require.NoError(t, err)
	require.Equal(t, []row{{length: uint32(l)}}, rows)
}

func emptyTable(t *testing.T) *rowTable {
	t.Helper()
	files := tableFiles{fs: vfs.NewMem(), dir: testHistory}
	require.NoError(t, files.fs.MkdirAll(files.dir, 0o700))
	table := newRowTable(files, 1, newFailure())
	t.Cleanup(func() { require.NoError(t, table.Close()) })
	return table
}

// A move to another file system copies each file, and then deletes it.
func TestAReaderFindsEachFlushedRowAfterAMove(t *testing.T) {
	for _, wasRead := range []bool{true, false} {
		table := emptyTable(t)
		fs, path := table.files.fs, table.files.pathOf(1)
		flushRow(t, table, 1)
		if wasRead {
			requireRow(t, table, 1)
		}
		require.NoError(t, vfs.Copy(fs, path, "copy"))
		flushRow(t, table, 2) // Only the deleted file will have it.
		require.NoError(t, fs.Rename("copy", path))
		flushRow(t, table, 3) // Only the copy has it.
		for l := range uint64(3) {
			requireRow(t, table, l+1)
		}
		_, err := table.read(4, 5, 0)
		require.ErrorContains(t, err, headName, "a row that neither file has is damage")
	}
}

// counting counts the files that are open for reading.
type counting struct {
	vfs.FS
	open []io.Closer
}

type counted struct {
	vfs.File
	by *counting
}

func (c *counting) Open(name string, options ...vfs.OpenOption) (vfs.File, error) {
	f, err := c.FS.Open(name, options...)
	if err != nil {
		return nil, err
	}
	c.open = append(c.open, f)
	return counted{f, c}, nil
}

func (c counted) Close() error {
	c.by.open = slices.DeleteFunc(c.by.open, func(f io.Closer) bool { return f == c.File })
	return c.File.Close()
}

func TestTheRowsOfAMillionInstancesOutlastTheDirectory(t *testing.T) {
	const files = 1_000_000/fileRows + 1
	table := emptyTable(t)
	for i := range uint64(files) {
		flushRow(t, table, 1+i*fileRows)
	}
	require.NoError(t, table.files.fs.RemoveAll(testDir))
	for i := range uint64(files) {
		requireRow(t, table, 1+i*fileRows)
	}
}

func TestTheTableKeepsFewFilesOpen(t *testing.T) {
	const files, mostOpen = 100, 64
	fs := &counting{FS: vfs.NewMem()}
	require.NoError(t, fs.MkdirAll(testHistory, 0o700))
	table := newRowTable(tableFiles{fs: fs, dir: testHistory}, 1, newFailure())
	for i := range uint64(files) {
		flushRow(t, table, 1+i*fileRows)
	}
	require.Len(t, fs.open, mostOpen)
	table.dropBelow((files - 1) * fileRows)
	<-table.chores
	require.Len(t, fs.open, 1, "an open file would keep its room")
	require.NoError(t, table.Close())
}
