package main

import (
	"context"
	"time"

	"paxon/bench"
)

// Result is what came of a cell. Times are in seconds, and what is used is that of all processes.
type Result struct {
	Messages  int64   `json:"messages"` // That were measured.
	Elapsed   float64 `json:"elapsedSeconds"`
	PerSecond float64 `json:"messagesPerSecond"`
	P50       float64 `json:"latencyP50Seconds"`
	P99       float64 `json:"latencyP99Seconds"`
	Max       float64 `json:"latencyMaxSeconds"`
	// CPU, Allocs and AllocBytes are those of all members and the load, for a million messages.
	CPU        float64 `json:"cpuSecondsPerMillion"`
	Allocs     float64 `json:"allocationsPerMillion"`
	AllocBytes float64 `json:"allocatedBytesPerMillion"`
	PeakMemory uint64  `json:"peakMemoryBytes"` // Resident, until the end of the load.
	// Applied is how many messages every member applied. Digest is that of their sequence, the same at all
	// members.
	Applied uint64 `json:"applied"`
	Digest  string `json:"xxh3"`
	// LeaderChanged says that another member led at the end than at the beginning.
	LeaderChanged bool `json:"leaderChanged"`
	// Long is set if there was a number of messages to submit.
	Long *bench.Long `json:"long,omitempty"`
	// Latencies has each latency in nanoseconds, to three digits, and how often it was measured.
	Latencies [][2]int64 `json:"latencyHistogramNanoseconds,omitempty"`
}

// cell is one measurement to make.
type cell struct {
	System      string
	Fsync       bool
	Outstanding int
	Callers     bool
	Size        int
	Processes   int // 1 or members.
	goal
	Dir      string
	Profiles string // A directory for CPU profiles, or empty,
	Name     string // and how their names begin.
}

// goal says how long a load is to go on.
type goal struct {
	WarmUp   time.Duration
	Duration time.Duration // Of what is measured,
	Messages int64         // or how many, if more than 0.
}

// measure makes a measurement, in processes of its own.
func measure(ctx context.Context, c cell) (Result, error) {
	s := bench.Setting{
		System: c.System, Processes: members, Fsync: c.Fsync, InProcess: c.Processes == 1, Size: c.Size,
		Outstanding: c.Outstanding, Callers: c.Callers,
	}
	if isPaxon(c.System) {
		s.System = ""
	}
	r, err := bench.Measure(ctx, bench.Config{
		Settings: []bench.Setting{s}, Duration: c.Duration, WarmUp: c.WarmUp, Messages: c.Messages, Repeat: 1,
		Dir: c.Dir, Profiles: c.Profiles, Prepare: c.System != oursByDefault,
	}, c.Name)
	if err != nil {
		return Result{}, err
	}
	const million = 1e6
	return Result{
		Messages: r.Messages, Elapsed: r.Elapsed, PerSecond: r.PerSecond, P50: r.P50, P99: r.P99, Max: r.Max,
		CPU: r.CPU, Allocs: r.Allocations, AllocBytes: r.AllocatedBytes * million, PeakMemory: r.PeakMemory,
		Applied: r.Delivered, Digest: r.Digest, LeaderChanged: r.LeaderChanged, Long: r.Long,
		Latencies: r.Latencies,
	}, nil
}
