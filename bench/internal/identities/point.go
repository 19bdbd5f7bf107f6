package identities

import (
	"errors"
	"fmt"
	"math"
	"time"

	"paxon/bench"
)

// Scene is what the command line asked for. The identities take it from there, and not from the report.
type Scene struct {
	Duration time.Duration
	// RoundTrips are those between all places, in seconds, or nil. Process n is in place n − 1.
	RoundTrips [][]float64
	// Client says that the load has a process of its own. LoadPlace is its place in RoundTrips.
	Client    bool
	LoadPlace int
	// Kill is the share of Duration after which a process is killed, if one is.
	Kill float64
}

// rounding is the relative error that a sum of floating-point numbers may have.
const rounding = 1e-9

// Check returns the violations of I1 to I10. The text of each begins with its identity.
func Check(scene Scene, p bench.Point) error {
	var all []error
	for _, r := range p.Repetitions {
		all = append(all, CheckRepetition(scene, p.Setting, r))
	}
	all = append(all, leastLatency(scene, p), medians(p))
	if err := errors.Join(all...); err != nil {
		return fmt.Errorf("%w\nat %v", err, p.Setting)
	}
	return nil
}

// CheckRepetition returns the violations of I1 to I9.
func CheckRepetition(scene Scene, s bench.Setting, r bench.Repetition) error {
	if r.Detail == nil {
		return errors.New("I2: the repetition has no histogram")
	}
	m := measured{scene, s, r}
	return errors.Join(
		m.count(), m.percentiles(), m.inFlight(), m.due(), m.distance(),
		m.link(), m.wire(), m.gap(), m.parts(),
	)
}

// medians is I10.
func medians(p bench.Point) error {
	var all []error
	compare := func(name string, stated bench.Spread, figure func(bench.Repetition) float64) {
		var values []float64
		for _, r := range p.Repetitions {
			values = append(values, figure(r))
		}
		if want := bench.SpreadOf(values); stated != want {
			all = append(all, fmt.Errorf("I10: %s is %v: expected %v", name, stated, want))
		}
	}
	compare("the rate", p.PerSecond, func(r bench.Repetition) float64 { return r.PerSecond })
	compare("MB/s", p.MBPerSecond, func(r bench.Repetition) float64 { return r.MBPerSecond })
	compare("p50", p.P50, func(r bench.Repetition) float64 { return r.P50 })
	compare("p99", p.P99, func(r bench.Repetition) float64 { return r.P99 })
	compare("p99.9", p.P999, func(r bench.Repetition) float64 { return r.P999 })
	compare("max", p.Max, func(r bench.Repetition) float64 { return r.Max })
	return errors.Join(all...)
}

// atMost reports whether a ≤ b, apart from rounding. It is false if one of them is not a number.
func atMost(a, b float64) bool { return a <= b+rounding*math.Abs(b) }

func equal(a, b float64) bool { return atMost(a, b) && atMost(b, a) }
