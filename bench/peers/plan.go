package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"runtime"
	"slices"
	"strings"

	"paxon/bench"
)

// maxSize is the most bytes of a payload. All systems take that by default.
const maxSize = 512 << 10

// plan is what to measure.
type plan struct {
	Systems     []string
	Fsync       []bool
	Outstanding []int
	Callers     bool // Each outstanding message has a goroutine.
	Size        int
	Processes   int // 1, or one for each member.
	goal
	Repeat   int
	Dir      string
	Profiles string // A directory for CPU profiles, or empty.
	Plots    string // A directory for pictures, or empty.
	// measure makes one measurement. Nil is for the function of this name.
	measure func(context.Context, cell) (Result, error)
}

// measured are the systems that are measured with forced writes, or without.
func (p plan) measured(fsync bool) []string {
	var names []string
	for _, name := range p.Systems {
		if found, err := chosen([]string{name}); err != nil || has(found[0], fsync) {
			names = append(names, name) // One that is unknown shows when it is measured.
		}
	}
	return names
}

// measuredAt are the systems that are measured at a point.
func (p plan) measuredAt(at point) []string {
	return slices.DeleteFunc(p.measured(at.fsync), func(name string) bool {
		return leftOut(name, at.outstanding) != ""
	})
}

// cells is how many measurements there are.
func (p plan) cells() int {
	n := 0
	for _, at := range p.points() {
		n += len(p.measuredAt(at)) * p.Repeat
	}
	return n
}

// line is one measurement with all that is needed to understand it alone, as a line of JSON.
type line struct {
	System      string `json:"system"`
	Fsync       bool   `json:"fsync"`
	Outstanding int    `json:"outstanding"`
	Repetition  int    `json:"repetition"` // From 1.
	*Result
	Error string `json:"error,omitempty"` // Why there is no result.
	// Limits are those that were measured last before it.
	Limits     limits     `json:"limits"`
	Conditions conditions `json:"conditions"`
	Settings   string     `json:"settings"`
	Versions   []string   `json:"versions"`
}

// conditions are what all measurements of a run have in common.
type conditions struct {
	bench.Host
	MaxProcs int `json:"gomaxprocs"`
	Members  int `json:"members"`
	// Processes is in how many processes the members are.
	Processes int     `json:"processes"`
	Size      int     `json:"sizeBytes"`
	WarmUp    float64 `json:"warmUpSeconds"`
	Duration  float64 `json:"durationSeconds"`
	Asked     int64   `json:"messagesAsked,omitempty"` // Instead of Duration.
	Repeat    int     `json:"repetitions"`
}

func (p plan) conditions() conditions {
	c := conditions{
		Host: bench.HostOf(p.Dir), MaxProcs: runtime.GOMAXPROCS(0), Members: members,
		Processes: p.Processes, Size: p.Size, Asked: p.Messages,
		WarmUp: p.WarmUp.Seconds(), Duration: p.Duration.Seconds(), Repeat: p.Repeat,
	}
	// "go run" does not say what it was built from.
	if text, err := exec.Command("git", "describe", "--always", "--abbrev=40", "--match=",
		"--dirty=+changes").Output(); err == nil {
		c.Commit = strings.TrimSpace(string(text))
	}
	return c
}

// run makes all measurements, the systems in turn, and in each round another one first, so that
// none always follows the same. A measurement that fails does not end it. Each is written to w
// once it is made.
func (p plan) run(
	ctx context.Context, w io.Writer, show func(done int, next string),
) (r report, err error) {
	r = report{plan: p, conditions: p.conditions()}
	encoder := json.NewEncoder(w)
	g, err := openGauges(p.Dir, p.Size)
	if err != nil {
		return r, err
	}
	defer func() { err = errors.Join(err, g.close()) }()
	var last line // Measured last.
	err = p.each(func(l line) error {
		show(len(r.lines), fmt.Sprintf("%s, fsync %s, %d outstanding", l.System, onOff(l.Fsync),
			l.Outstanding))
		newRound, at := l.Repetition != last.Repetition, point{l.Fsync, l.Outstanding}
		if newRound {
			if err := g.measureRound(ctx); err != nil {
				return err
			}
		}
		if newRound || at != (point{last.Fsync, last.Outstanding}) {
			if err := g.measurePoint(ctx, at); err != nil {
				return err
			}
		}
		last = l
		if err := p.make(ctx, &l); err != nil {
			return err
		}
		l.Conditions, l.Limits = r.conditions, g.latest
		r.lines = append(r.lines, l)
		return encoder.Encode(l)
	})
	return r, err
}

// each calls do for each measurement, in the order in which they are made.
func (p plan) each(do func(l line) error) error {
	for round := range p.Repeat {
		for _, fsync := range p.Fsync {
			for _, outstanding := range p.Outstanding {
				systems := p.measuredAt(point{fsync, outstanding})
				for i := range systems {
					name := systems[(i+round)%len(systems)]
					if err := do(line{
						System: name, Fsync: fsync, Outstanding: outstanding, Repetition: round + 1,
					}); err != nil {
						return err
					}
				}
			}
		}
	}
	return nil
}

// make makes one measurement. The error is the cause of ctx; one of the measurement is in l.
func (p plan) make(ctx context.Context, l *line) error {
	found, err := chosen([]string{l.System})
	if err != nil {
		return err
	}
	l.Settings, l.Versions = found[0].Settings(l.Fsync), versions(found[0])
	making := p.measure
	if making == nil {
		making = measure
	}
	result, failure := making(ctx, cell{
		System: l.System, Fsync: l.Fsync, Outstanding: l.Outstanding, Size: p.Size, Processes: p.Processes,
		Callers: p.Callers, goal: p.goal, Dir: p.Dir, Profiles: p.Profiles,
		Name: fmt.Sprintf("%s-fsync-%s-%d-%d", l.System, onOff(l.Fsync), l.Outstanding, l.Repetition),
	})
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	if failure != nil {
		l.Error = failure.Error()
	} else {
		l.Result = &result
	}
	return nil
}

func onOff(on bool) string {
	if on {
		return "on"
	}
	return "off"
}
