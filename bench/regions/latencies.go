package regions

import (
	"slices"
	"time"
)

// Latencies has the latencies of the broadcasts at each place. Every place has equally many.
type Latencies [][]time.Duration

// At is the latencies of one place.
func (l Latencies) At(place int) Latencies { return l[place : place+1] }

// Mean is the mean of all latencies, in milliseconds. It is 0 without any.
func (l Latencies) Mean() float64 {
	all := slices.Concat(l...)
	var sum time.Duration
	for _, d := range all {
		sum += d
	}
	return milliseconds(sum / time.Duration(max(1, len(all))))
}

// P99 is the least latency that 99 % of all do not exceed, in milliseconds.
func (l Latencies) P99() float64 {
	all := slices.Concat(l...)
	return milliseconds(kth(all, (99*len(all)+99)/100))
}

// Timing is the result of a run.
type Timing struct{ Stable, Delivered Latencies }

// Early reports whether messages were stable before their delivery.
func (t Timing) Early() bool { return t.Stable.Mean() < t.Delivered.Mean() }

func (t Timing) equal(other Timing) bool {
	return slices.EqualFunc(t.Stable, other.Stable, slices.Equal) &&
		slices.EqualFunc(t.Delivered, other.Delivered, slices.Equal)
}

// kth is the k-th shortest of some times, from 1.
func kth(times []time.Duration, k int) time.Duration { return slices.Sorted(slices.Values(times))[k-1] }

func milliseconds(d time.Duration) float64 { return float64(d) / float64(time.Millisecond) }
