package storage

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestAnFsyncCountsInEachBucketThatHoldsIt(t *testing.T) {
	for _, took := range []time.Duration{
		0, shortestBound, shortestBound + 1, time.Millisecond, time.Millisecond + 1, 3 * time.Millisecond,
		8192 * time.Millisecond, 8192*time.Millisecond + 1, time.Hour,
	} {
		var timer fsyncTimer
		timer.add(took)
		f := timer.read()
		require.Equal(t, Fsyncs{Buckets: f.Buckets, Count: 1, Sum: took}, f)
		require.Len(t, f.Buckets, fsyncBuckets)
		for _, b := range f.Buckets {
			require.Equal(t, took <= b.Bound, b.Count == 1, "%v in the bucket of %v", took, b.Bound)
		}
	}
}
