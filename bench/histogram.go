package bench

import (
	"fmt"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"
)

// NewHistogram returns a histogram for latencies in nanoseconds, from 1 µs to an hour, with three digits.
func NewHistogram() *hdrhistogram.Histogram {
	return hdrhistogram.New(int64(time.Microsecond), int64(time.Hour), 3)
}

// Record adds a latency. One of more than an hour counts as an hour.
func Record(h *hdrhistogram.Histogram, d time.Duration) error { return recordAll(h, d, 1) }

// recordAll is Record for several messages with the same latency.
func recordAll(h *hdrhistogram.Histogram, d time.Duration, times int) error {
	return h.RecordValues(min(int64(d), h.HighestTrackableValue()), int64(times))
}

// PackHistogram returns each recorded value, as precisely as the histogram has it, and how often it was
// recorded.
func PackHistogram(h *hdrhistogram.Histogram) [][2]int64 {
	digits := int(h.SignificantFigures())
	used := hdrhistogram.NewPacked(h.LowestTrackableValue(), h.HighestTrackableValue(), digits)
	used.MergeFrom(h) // It drops nothing, because the two have the same range.
	var packed [][2]int64
	for value, count := range used.ForEachBucket {
		packed = append(packed, [2]int64{value, count})
	}
	return packed
}

// UnpackHistogram adds the values of PackHistogram. The error names a value that does not fit.
func UnpackHistogram(h *hdrhistogram.Histogram, packed [][2]int64) error {
	for _, p := range packed {
		if p[0] < 0 || p[1] <= 0 {
			return fmt.Errorf("latency %d ns, %d times: expected none below 0, each at least once",
				p[0], p[1])
		}
		if err := h.RecordValues(p[0], p[1]); err != nil {
			return err
		}
	}
	return nil
}
