package bench

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestHistogramPacks(t *testing.T) {
	h := NewHistogram()
	for i := range 100_000 {
		require.NoError(t, Record(h, time.Duration(i)*time.Microsecond))
	}
	require.NoError(t, Record(h, 0))
	got := NewHistogram()
	require.NoError(t, UnpackHistogram(got, PackHistogram(h)))
	require.True(t, h.Equals(got))
	require.Empty(t, PackHistogram(NewHistogram()))
	for _, bad := range [][2]int64{{-1, 1}, {1, 0}, {1, -1}, {1 << 62, 1}} {
		require.Error(t, UnpackHistogram(got, [][2]int64{bad}))
	}
}

// A timeline packs a histogram for each slice and each load. A long latency lies behind some 15,000 empty
// buckets, which must cost no memory.
func TestPackingALongLatencyAllocatesNoMoreThanAShortOne(t *testing.T) {
	allocations := func(latency time.Duration) float64 {
		h := NewHistogram()
		require.NoError(t, Record(h, latency))
		return testing.AllocsPerRun(20, func() { PackHistogram(h) })
	}
	require.LessOrEqual(t, allocations(10*time.Second), allocations(time.Microsecond))
}
