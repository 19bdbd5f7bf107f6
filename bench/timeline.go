package bench

import (
	"cmp"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"

	"paxon/process"
)

// timeline keeps what came in each slice of the measured time, and the longest time without an answer.
type timeline struct {
	width  time.Duration // Of a slice; 0 keeps no slices.
	slices []slice
	open   *hdrhistogram.Histogram // Of the slice after those.
	last   time.Duration           // The last answer.
	gap    Gap

	// plain keeps the counts of the slices instead of their latencies. A histogram takes so long to pack that
	// narrow slices would cause gaps.
	plain  bool
	counts []int64

	cutAt  time.Duration // When the window began.
	window Window
}

// slice is the latencies of the answers in one slice of the time. See PackHistogram.
type slice [][2]int64

// Gap is the longest time in which a load got no answer, in seconds. It begins at From, since the beginning
// of the measured time.
type Gap struct {
	From    float64 `json:"fromSeconds"`
	Seconds float64 `json:"seconds"`
	Open    bool    `json:"untilTheEnd,omitempty"` // It had not ended when the measured time did.
}

// add takes several answers that came together, with the same latency.
func (t *timeline) add(now, latency time.Duration, times int) error {
	t.pass(now)
	t.window.Answers += int64(times)
	if t.width == 0 {
		return nil
	}
	if t.fill(now); t.plain {
		t.counts[now/t.width] += int64(times)
		return nil
	}
	return recordAll(t.open, latency, times)
}

// pass notes how long there was no answer until now.
func (t *timeline) pass(now time.Duration) {
	gap := Gap{From: t.last.Seconds(), Seconds: (now - t.last).Seconds()}
	if gap.Seconds > t.gap.Seconds {
		t.gap = gap
	}
	if gap.Seconds > t.window.Gap.Seconds {
		t.window.Gap = gap
	}
	t.last = now
}

// cut returns the window that ends now, and begins the next one.
func (t *timeline) cut(now time.Duration) Window {
	w := t.window
	w.Seconds = (now - t.cutAt).Seconds()
	t.window, t.cutAt = Window{}, now
	return w
}

// fill ends all slices before now.
func (t *timeline) fill(now time.Duration) {
	if t.plain {
		for int(now/t.width) >= len(t.counts) {
			t.counts = append(t.counts, 0)
		}
		return
	}
	if t.open == nil {
		t.open = NewHistogram()
	}
	for int(now/t.width) > len(t.slices) {
		t.slices = append(t.slices, packed(t.open))
		t.open.Reset()
	}
}

// finish ends the time, and returns what it had. A slice that is not complete does not count.
func (t *timeline) finish(end time.Duration) ([]slice, Gap) {
	before := t.gap
	t.pass(max(end, t.last))
	t.gap.Open = t.gap != before
	if t.width > 0 {
		t.fill(end)
		t.slices = t.slices[:min(len(t.slices), int(end/t.width))]
		t.counts = t.counts[:min(len(t.counts), int(end/t.width))]
	}
	return t.slices, t.gap
}

// Instant is one slice of the measured time. Latencies are those of the answers that came in it, in seconds,
// and 0 if none came or if the setting has a Fault.
type Instant struct {
	From      float64 `json:"fromSeconds"` // Since the beginning of the measured time.
	PerSecond float64 `json:"messagesPerSecond"`
	Mean      float64 `json:"latencyMeanSeconds,omitempty"`
	P50       float64 `json:"latencyP50Seconds"`
	P99       float64 `json:"latencyP99Seconds"`
	Max       float64 `json:"latencyMaxSeconds"`
}

// Crash is a process that was killed during a measurement, At so many seconds after its beginning.
type Crash struct {
	Process process.ID `json:"process"`
	At      float64    `json:"atSeconds"`
	// Place is set if a simulation has lost all processes of a place. Process is the first of them.
	Place string `json:"place,omitempty"`
}

func (c *Crash) who() string { return cmp.Or(c.Place, c.Process.String()) }
