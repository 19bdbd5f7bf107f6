package storage

import (
	"bytes"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"
)

// A disk breaks the assumption of powersafe overwrite, and leaves garbage in the last page of the log. Open
// then loses the records that reach into that page, and no other.
func TestAGarbledLastPageTakesOnlyItsOwnRecords(t *testing.T) {
	const page = 4 << 10
	fs := vfs.NewCrashableMem()
	opts := testOptions(fs)
	opts.SegmentBytes = 16 * page
	s, err := Open(testDir, testIdentity, opts)
	require.NoError(t, err)
	defer func() { require.NoError(t, s.Close()) }()
	path := testDir + "/" + logName + "/" + fileName(1, segmentSuffix)
	var ends []int64
	for key := range uint64(200) { // They fill more than a block.
		s.Put(1, key, patterned(200, 'a'))
		forced(t, s)
		ends = append(ends, s.forcer.log.w.synced)
		lastPage := (ends[key] - 1) / page * page
		if lastPage == 0 {
			continue // That page also has the header of the segment.
		}
		before := 0
		for ends[before] <= lastPage {
			before++
		}
		crashed := copyOf(fs)
		change(t, crashed, path, func(b []byte) { copy(b[lastPage:], bytes.Repeat([]byte{0xa5}, page)) })
		again, err := Open(testDir, testIdentity, testOptions(crashed))
		require.NoError(t, err)
		require.Len(t, contents(again, 1), before, "of %d records", key+1)
		require.NoError(t, again.Close())
	}
}
