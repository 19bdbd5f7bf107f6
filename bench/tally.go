package bench

import (
	"cmp"
	"errors"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"

	"paxon/process"
)

// tally keeps what one load measures, in a real run or a simulated one.
type tally struct {
	counted                int64                   // Answers in the measured time.
	latency, stable, reads *hdrhistogram.Histogram // By Kind. Each may be nil until it has a value.
	timeline               timeline
}

// record adds the latency of some messages.
func (t *tally) record(kind Kind, latency time.Duration, times int) error {
	h := &t.latency
	switch kind {
	case Delivered:
	case Stable:
		h = &t.stable
	case Read:
		h = &t.reads
	}
	if *h == nil {
		*h = NewHistogram()
	}
	return recordAll(*h, latency, times)
}

// answer counts answers that come at a time since the beginning of the measurement.
func (t *tally) answer(now, latency time.Duration, times int) error {
	t.counted += int64(times)
	return t.timeline.add(now, latency, times)
}

// finish ends the measurement of the load of a process.
func (t *tally) finish(at process.ID, elapsed time.Duration) loadResult {
	r := loadResult{
		At: at, Counted: t.counted, Elapsed: elapsed,
		Latency: packed(t.latency), Stable: packed(t.stable), Reads: packed(t.reads),
	}
	r.Slices, r.Gap = t.timeline.finish(elapsed)
	r.Counts = t.timeline.counts
	return r
}

// packed is PackHistogram for a histogram that may be nil.
func packed(h *hdrhistogram.Histogram) [][2]int64 {
	if h == nil || h.TotalCount() == 0 {
		return nil
	}
	return PackHistogram(h)
}

// loadResult is what a load measured.
type loadResult struct {
	At       process.ID    `json:"at"`
	Given    uint64        `json:"given"` // Writes, with those before and after the measurement.
	Counted  int64         `json:"counted"`
	Elapsed  time.Duration `json:"elapsed"`
	Late     int64         `json:"late"`
	Latency  [][2]int64    `json:"latency"` // Of the writes: see PackHistogram.
	Stable   [][2]int64    `json:"stable,omitempty"`
	Reads    [][2]int64    `json:"reads,omitempty"`
	Lateness [][2]int64    `json:"lateness,omitempty"`
	Slices   []slice       `json:"slices,omitempty"`
	Counts   []int64       `json:"counts,omitempty"` // Instead of Slices.
	Gap      Gap           `json:"gap"`
}

// latencies returns the packed histogram of a kind.
func (l loadResult) latencies(kind Kind) [][2]int64 {
	switch kind {
	case Stable:
		return l.Stable
	case Read:
		return l.Reads
	default:
		return l.Latency
	}
}

// addLoads puts into r what the loads of a setting have measured. Width is that of the slices of the
// timeline. With placeOf, the result has the latencies by place.
func addLoads(
	r *Repetition, loads []loadResult, s Setting, width time.Duration, placeOf func(process.ID) string,
) error {
	all, reads, lateness := NewHistogram(), NewHistogram(), NewHistogram()
	for _, l := range loads {
		if err := cmp.Or(UnpackHistogram(all, l.Latency), UnpackHistogram(reads, l.Reads),
			UnpackHistogram(lateness, l.Lateness)); err != nil {
			return err
		}
		r.Messages += l.Counted
		r.Late += l.Late
		r.PerSecond += float64(l.Counted) / l.Elapsed.Seconds()
		r.Elapsed = max(r.Elapsed, l.Elapsed.Seconds())
		if l.Gap.Seconds > r.Gap.Seconds {
			r.Gap = l.Gap
		}
	}
	if r.Messages == 0 {
		return errors.New("the loads measured 0 messages: expected some; give a higher rate or more time")
	}
	all.Merge(reads)
	written := 1 - float64(reads.TotalCount())/float64(max(1, all.TotalCount()))
	r.MBPerSecond = r.PerSecond * written * float64(s.Size) / 1e6
	r.P50, r.P99 = Quantile(all, 50), Quantile(all, 99)
	r.P999, r.Max = Quantile(all, 99.9), Quantile(all, 100)
	if s.Rate > 0 {
		r.LatenessP50, r.LatenessP99 = Quantile(lateness, 50), Quantile(lateness, 99)
	}
	r.Detail = &Detail{Latencies: PackHistogram(all)}
	var err error
	r.Timeline, err = timelineOf(loads, width)
	if err != nil || placeOf == nil {
		return err
	}
	r.ByPlace, err = byPlace(loads, placeOf)
	return err
}

// timelineOf adds up the slices of all loads.
func timelineOf(loads []loadResult, width time.Duration) ([]Instant, error) {
	var all []Instant
	if len(loads) == 1 && len(loads[0].Counts) > 0 { // A setting with a fault has one load.
		for i, n := range loads[0].Counts {
			seconds := width.Seconds()
			all = append(all, Instant{From: float64(i) * seconds, PerSecond: float64(n) / seconds})
		}
		return all, nil
	}
	for i := 0; ; i++ {
		sum, found := NewHistogram(), false
		for _, l := range loads {
			if i < len(l.Slices) {
				found = true
				if err := UnpackHistogram(sum, l.Slices[i]); err != nil {
					return nil, err
				}
			}
		}
		if !found {
			return all, nil
		}
		all = append(all, instant(sum, time.Duration(i)*width, width))
	}
}

func instant(h *hdrhistogram.Histogram, from, width time.Duration) Instant {
	n := Instant{From: from.Seconds(), PerSecond: float64(h.TotalCount()) / width.Seconds()}
	if h.TotalCount() > 0 {
		n.Mean = h.Mean() / 1e9
		n.P50, n.P99, n.Max = Quantile(h, 50), Quantile(h, 99), Quantile(h, 100)
	}
	return n
}
