package main

import (
	"encoding/json"
	"fmt"
	"os"
	"runtime"
	"runtime/debug"
	"slices"

	"paxon/bench"
	"paxon/internal/tooling/output"
)

// line is one measurement with all that is needed to understand it alone, as a line of --json.
type line struct {
	System      string `json:"system"`
	Fsync       bool   `json:"fsync"`
	Outstanding int    `json:"outstanding"`
	Callers     bool   `json:"callers,omitempty"`
	Round       int    `json:"repetition"` // From 1.
	*Result
	Error string `json:"error,omitempty"` // Why there is no result.
	// Limits are the medians of the run.
	Limits     map[string]float64 `json:"limits"`
	Conditions conditions         `json:"conditions"`
	Settings   string             `json:"settings"`
	Versions   []string           `json:"versions"`
}

// Result is a repetition, with two more keys for figures that it has.
type Result struct {
	bench.Repetition
	AllocBytes float64 `json:"allocatedBytesPerMillion"`
	Applied    uint64  `json:"applied"`
}

// conditions are what all measurements of a run have in common.
type conditions struct {
	bench.Conditions
	MaxProcs  int `json:"gomaxprocs"`
	Members   int `json:"members"`
	Processes int `json:"processes"` // Of the operating system.
	Size      int `json:"sizeBytes"`
}

// linesOf returns a line for each repetition, also for one that failed, round by round.
func linesOf(r bench.Report) (all []line) {
	r.Conditions.Others = nil // A line has its own system.
	add := func(p bench.Point, round int, result *Result, failure string) {
		l := line{
			System: nameOf(p.Setting), Fsync: p.Fsync, Outstanding: p.Outstanding, Callers: p.Callers,
			Round: round, Result: result, Error: failure,
			Conditions: conditions{r.Conditions, runtime.GOMAXPROCS(0), members, members, p.Size},
			Limits: map[string]float64{
				"forcedWriteSeconds":                p.Limits.ForcedWrite.Median,
				"forcedWrite4KiBSeconds":            p.Limits.ForcedPage.Median,
				"roundTripSeconds":                  p.Limits.RoundTrip.Median,
				"forcedByMajoritySeconds":           p.Limits.Decision.Median,
				"forcedBytesPerSecondOfThreeLogs":   p.Bandwidths.ForcedEach.Median,
				"messagesPerSecondForcedByMajority": p.Limits.Rate.Median,
			},
		}
		if p.InProcess {
			l.Conditions.Processes = 1
		}
		if found, err := chosen([]string{l.System}); err == nil {
			l.Settings, l.Versions = found[0].Settings(l.Fsync), versions(found[0])
		}
		all = append(all, l)
	}
	for _, p := range r.Points {
		for _, one := range p.Repetitions {
			add(p, one.Round, &Result{one, one.AllocatedBytes * 1e6, one.Delivered}, "")
		}
	}
	for _, f := range r.Failures {
		add(bench.Point{Setting: f.Setting}, f.Round, nil, f.Err.Error())
	}
	slices.SortStableFunc(all, func(a, b line) int { return a.Round - b.Round })
	return all
}

// beginLines begins the file of --json, so that a bad path shows before the run. The result must be called
// once. It replaces the file, unless nothing was measured.
func beginLines(path string) (func(bench.Report) error, error) {
	if path == "" {
		return func(bench.Report) error { return nil }, nil
	}
	if info, err := os.Stat(path); err == nil && !info.Mode().IsRegular() {
		return nil, &usageError{fmt.Errorf("--json %s: it is no regular file, expected one or a new name",
			path)}
	}
	f, err := output.Begin(path, output.Public)
	return func(r bench.Report) error {
		defer f.Discard()
		all := linesOf(r)
		for _, l := range all {
			if err := json.NewEncoder(f).Encode(l); err != nil {
				return err
			}
		}
		if len(all) == 0 {
			return nil
		}
		return f.Keep()
	}, err
}

// versions are the modules of a system, each with its version in this program.
func versions(s System) []string {
	var found []string
	info, ok := debug.ReadBuildInfo()
	for _, path := range s.Modules() {
		version := "unknown"
		if ok {
			i := slices.IndexFunc(info.Deps, func(m *debug.Module) bool { return m.Path == path })
			if i >= 0 {
				version = info.Deps[i].Version
			}
			if i >= 0 && info.Deps[i].Replace != nil {
				version = "of this tree"
			}
		}
		found = append(found, path+" "+version)
	}
	return found
}
