package storage

import (
	"sync"
	"sync/atomic"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestALogThatRecyclesItsSegmentsStaysInItsPlace(t *testing.T) {
	opts := testOptions(vfs.Default)
	s, err := Open(t.TempDir(), testIdentity, opts)
	require.NoError(t, err)
	require.NotNil(t, s.forcer.log.trail.active.Load(), "a real disk has inode numbers")

	var looks sync.WaitGroup
	var written atomic.Bool
	looks.Go(func() {
		for !written.Load() && !t.Failed() {
			found, _ := s.Locate() // An error is no alarm.
			assert.Zero(t, found)
		}
	})
	const segments = 30
	for range 2 * segments {
		s.Put(1, 1, make([]byte, opts.SegmentBytes/2))
		forced(t, s)
	}
	written.Store(true)
	looks.Wait()

	require.Less(t, s.Stats().Segments, segments, "the others are recycled")
	found, err := s.Locate()
	require.NoError(t, err)
	require.Zero(t, found)
	require.NoError(t, s.Close())
}
