package bench

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"

	"paxon/bench/internal/journal"
)

// Curve finds how the latency of each setting depends on its throughput. It raises the rate of an open loop
// until the system no longer keeps up. Config.Settings all have FirstRate.
type Curve struct {
	// Rates are the messages a second to measure, for all settings. Without any, they are found for each
	// setting: from FirstRate on, each rate is four times the one before, and there are two more near the
	// end. If FirstRate is too high, the curve begins again at an eighth of what was answered.
	Rates []float64
}

const (
	// FirstRate is where a curve begins, in messages a second.
	FirstRate = 1000
	rateStep  = 4
	// A curve whose first rate is too high begins again so many times below what was answered.
	stepBack = 8

	// A system keeps up while it delivers this share of the messages that are due, and p99 is at most so many
	// times that of the first rate.
	leastShare = 0.95
	mostTimes  = 20
)

// RunCurves measures curves. All settings take turns. Otherwise it is like Run. The report has a point for
// each rate.
func RunCurves(ctx context.Context, config Config, c Curve) (Report, error) {
	for _, s := range config.Settings {
		if s.Rate != FirstRate {
			return Report{}, wrong("curve", s.Load(), fmt.Sprintf("settings with the rate %d", FirstRate))
		}
	}
	report, err := reported(ctx, config, &c, func(r *run) error {
		bases := slices.Clone(r.settings)
		r.settings = nil
		if len(c.Rates) > 0 {
			for _, s := range c.product(bases) {
				r.add(s)
			}
			return r.measure(ctx, 0)
		}
		// The curves in the journal of an earlier build end at a first rate that was too high.
		descends, _ := journal.Once(r.journal, "curves descend", func() (bool, error) { return true, nil })
		if err := climbAll(bases, descends, func(s Setting) ([]Repetition, error) {
			at := r.add(s)
			r.progress(at, 0, s)
			err := r.once(ctx, 0, at)
			return r.points[at], err
		}); err != nil {
			return err
		}
		return r.measure(ctx, 1) // The first round is done.
	})
	sortByRate(report.Points, func(p Point) Setting { return p.Setting })
	return report, err
}

// product gives each setting once for each of the Rates.
func (c Curve) product(bases []Setting) []Setting {
	return product(bases, c.Rates, func(s *Setting, rate float64) { s.Rate = rate })
}

// climb is the search for the end of one curve.
type climb struct {
	base  Setting
	next  float64 // The rate to measure next, 0 at the end.
	good  float64 // The highest rate with which the system kept up.
	first float64 // The p99 of the first rate.
}

// climbAll finds the rates of all curves, in turn. Measure returns one repetition, or none after a failure.
// With descends, a curve whose first rate is too high begins again.
func climbAll(bases []Setting, descends bool, measure func(Setting) ([]Repetition, error)) error {
	climbs := make([]climb, len(bases))
	for i, s := range bases {
		climbs[i] = climb{base: s, next: FirstRate}
	}
	for left := true; left; {
		left = false
		for i := range climbs {
			c := &climbs[i]
			if c.next == 0 {
				continue
			}
			left = true
			s := c.base
			s.Rate = c.next
			got, err := measure(s)
			if err != nil {
				return err
			}
			if len(got) == 0 { // A failure ends the curve.
				c.next = 0
				continue
			}
			c.goOn(got[0])
			lower := max(1, math.Floor(got[0].PerSecond/stepBack))
			if descends && c.good == 0 && lower < s.Rate {
				*c = climb{base: c.base, next: lower}
			}
		}
	}
	// Two rates between the last good one and the next step show where the curve bends.
	for _, c := range climbs {
		for _, factor := range []float64{1.6, 2.5} {
			s := c.base
			s.Rate = math.Round(c.good * factor)
			if s.Rate == 0 || s.Rate > MaxRate {
				continue
			}
			if _, err := measure(s); err != nil {
				return err
			}
		}
	}
	return nil
}

// keptUp says whether enough messages were answered. By chance, fewer than the mean may have been due.
func keptUp(answered, due float64) bool { return answered >= leastShare*due-3*math.Sqrt(due) }

// goOn decides whether a curve goes on after a repetition.
func (c *climb) goOn(got Repetition) {
	rate := c.next
	if c.first == 0 {
		c.first = got.P99
	}
	if !keptUp(float64(got.Messages), rate*got.Elapsed) || got.P99 > mostTimes*c.first {
		c.next = 0
		return
	}
	c.good, c.next = rate, rate*rateStep
	if c.next > MaxRate {
		c.next = 0
	}
}

// add adds a setting, and returns its index.
func (r *run) add(s Setting) int {
	r.settings = append(r.settings, s)
	r.points = append(r.points, nil)
	return len(r.settings) - 1
}

// sortByRate puts the points of each curve into the order of their rates. The curves keep their order.
func sortByRate[P any](points []P, setting func(P) Setting) {
	curve := func(p P) Setting {
		s := setting(p)
		s.Rate = 0
		return s
	}
	order := map[Setting]int{}
	for _, p := range points {
		if _, known := order[curve(p)]; !known {
			order[curve(p)] = len(order)
		}
	}
	slices.SortFunc(points, func(a, b P) int {
		return cmp.Or(cmp.Compare(order[curve(a)], order[curve(b)]),
			cmp.Compare(setting(a).Rate, setting(b).Rate))
	})
}
