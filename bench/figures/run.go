package figures

import (
	"context"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"paxon/bench"
	"paxon/bench/internal/fulldisk"
	"paxon/internal/text"
)

// Config says what Run measures, and how.
type Config struct {
	Figures []Figure
	Scales  []Scale
	// Bench configures the measurements on the real host by its Duration, WarmUp, Repeat, Dir and
	// Program. Its Settings, Resume and Progress are not used.
	Bench bench.Config
	// Seeds is how many runs are simulated for each point, at least 1.
	Seeds int
	// Progress is called before each measurement, with the number of those done and of all, and the name
	// of the chart. It may be nil.
	Progress func(done, all int, chart string)
}

// Run measures the figures one after the other, and passes each chart to chart when it is complete. The
// error is one of model, bench or node, one of chart, or the cause of ctx.
func Run(ctx context.Context, c Config, chart func(Chart) error) error {
	r := &runner{Config: c, host: bench.HostOf(c.Bench.Dir)}
	if slices.Contains(c.Scales, Machine) {
		r.host = bench.Survey(c.Bench.Dir)
	}
	var charts []Chart
	for _, f := range c.Figures {
		for _, s := range c.Scales {
			for _, planned := range f.charts(s) {
				planned.Scale = s
				charts = append(charts, planned)
				r.all += len(ownPoints(&planned)) * r.repetitions(s)
			}
		}
	}
	for _, m := range charts {
		if err := r.measure(ctx, &m); err != nil {
			return fmt.Errorf("figure %s, scale %s: %w", m.Name, m.Scale, fulldisk.ExplainFixed(err))
		}
		if err := chart(r.result(m)); err != nil {
			return err
		}
	}
	r.chart = ""
	r.progress(0)
	return nil
}

type runner struct {
	Config
	host      bench.Host
	done, all int
	chart     string // That is being measured.
}

// ownPoints gives a chart copies of its points, so that its figure can be measured again, and returns them.
func ownPoints(c *Chart) (all []*Point) {
	c.Lines = slices.Clone(c.Lines)
	for i := range c.Lines {
		l := &c.Lines[i]
		l.Points = slices.Clone(l.Points)
		for j := range l.Points {
			all = append(all, &l.Points[j])
		}
	}
	return all
}

func (r *runner) repetitions(s Scale) int {
	if s == Paper {
		return r.Seeds
	}
	return r.Bench.Repeat
}

func (r *runner) progress(more int) {
	r.done += more
	if r.Progress != nil {
		r.Progress(r.done, r.all, r.chart)
	}
}

// measure gives each point of a chart its Values.
func (r *runner) measure(ctx context.Context, c *Chart) error {
	r.chart = c.Name
	r.progress(0)
	switch points := ownPoints(c); {
	case c.Scale == Paper:
		return r.simulate(ctx, points)
	case points[0].recovered != nil:
		return r.recover(ctx, points)
	default:
		return r.bench(ctx, points)
	}
}

// simulate runs models on all cores, each point with every seed.
func (r *runner) simulate(ctx context.Context, points []*Point) error {
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(runtime.GOMAXPROCS(0))
	var reporting sync.Mutex
	for _, p := range points {
		p.Values = make([]float64, r.Seeds)
		for seed := range r.Seeds {
			group.Go(func() (err error) {
				if ctx.Err() != nil {
					return context.Cause(ctx)
				}
				s := *p.Simulated
				s.Seed = uint64(seed + 1)
				measure := s.perSecond
				if p.reads {
					measure = s.readTime
				}
				p.Values[seed], err = measure(ctx)
				reporting.Lock()
				defer reporting.Unlock()
				r.progress(1)
				return err
			})
		}
	}
	return group.Wait()
}

// bench measures all points of a chart in turn on this machine.
func (r *runner) bench(ctx context.Context, points []*Point) error {
	c := r.Bench
	c.Settings, c.Resume = nil, ""
	for _, p := range points {
		c.Settings = append(c.Settings, *p.Measured)
	}
	before := r.done
	c.Progress = func(done, _ int, _ bench.Setting) {
		r.done = before + done
		r.progress(0)
	}
	report, err := bench.Run(ctx, c)
	if err != nil {
		return err
	}
	for i, p := range report.Points {
		for _, repetition := range p.Repetitions {
			points[i].Values = append(points[i].Values, repetition.PerSecond)
		}
	}
	return nil
}

// recover measures each point in turn, on this machine.
func (r *runner) recover(ctx context.Context, points []*Point) error {
	for range r.Bench.Repeat {
		for _, p := range points {
			took, err := p.recovered.measure(ctx, r.Bench.Dir)
			if err != nil {
				return err
			}
			p.Values = append(p.Values, took.Seconds())
			r.progress(1)
		}
	}
	return nil
}

// result completes a chart whose points have their Values.
func (r *runner) result(c Chart) Chart {
	c.Name, c.Host = nameOf(c, c.Scale), r.host
	c.Conditions += "; " + r.conditions(c.Scale)
	for _, p := range ownPoints(&c) {
		p.Spread = bench.SpreadOf(p.Values)
	}
	return c
}

func (r *runner) conditions(s Scale) string {
	if s == Paper {
		return fmt.Sprintf("simulated: Ultra 10, Java 1.3, 100 Mb/s, IDE disk; ten instances at a time "+
			"unless consecutive; %s", strings.Replace(text.Repetitions(r.Seeds), " with", " runs with", 1))
	}
	b := r.Bench
	return fmt.Sprintf("%s; %s, %s each",
		r.host.Caption(true), text.Repetitions(b.Repeat), b.Duration.Round(time.Millisecond))
}
