package benchcmd

import (
	"context"
	"errors"
	"io"

	"github.com/schollz/progressbar/v3"

	"paxon/bench"
	"paxon/bench/figures"
	"paxon/command/internal/cli"
)

// FigureOptions are the flags of paxon bench that are about figures.
type FigureOptions struct {
	Figure, Scale string
	Seeds         int
}

// forFigures are the flags that go with --figure.
func forFigures() []string {
	return []string{
		"figure", "scale", "seeds", "plots", "width", "no-title", "json", "dir", "duration", "warm-up",
		"repeat", "variant",
		"processes", "check", "record", "expected",
	}
}

// planFigures makes of the flags what --figure measures.
func (o *Options) planFigures(notes io.Writer) (c figures.Config, err error) {
	if flag := o.otherThan(forFigures()...); flag != "" {
		return c, cli.Usagef("--figure and --%s: expected one of them, because a figure has its own", flag)
	}
	if c.Figures, err = figures.ByName(o.Figure); err != nil {
		return c, cli.Usagef("--%w", err)
	}
	switch o.Scale {
	case both:
		c.Scales = []figures.Scale{figures.Paper, figures.Machine}
	case string(figures.Paper), string(figures.Machine):
		c.Scales = []figures.Scale{figures.Scale(o.Scale)}
	default:
		return c, cli.Usagef("--scale %q: expected paper, machine or both", o.Scale)
	}
	if o.Seeds < 1 {
		return c, cli.Usagef("--seeds %d: expected 1 or more", o.Seeds)
	}
	c.Seeds, c.Bench = o.Seeds, o.Bench
	c.Bench.ExtendWarmUp = o.extendsWarmUp()
	// Check only the times: the points of a figure are valid.
	check := c.Bench
	check.Settings = []bench.Setting{{Processes: 1, Size: bench.MinSize, Outstanding: 1}}
	if err := check.Check(); err != nil {
		return c, cli.Usagef("--%w", err)
	}
	if err := o.extendFigures(&c, notes); err != nil {
		return c, err
	}
	return c, cli.CheckDirectory("plots", o.Plots)
}

// runFigures measures figures. The table of each is printed, and its pictures are drawn, as soon as it is
// measured.
func (o *Options) runFigures(ctx context.Context, out, notes io.Writer) (err error) {
	config, err := o.planFigures(notes)
	if err != nil {
		return err
	}
	tables := out
	if o.Check {
		tables = io.Discard // The comparison takes its place.
	}
	results, err := textOrJSON[figures.Chart](tables, o.JSON)
	if err != nil {
		return err
	}
	defer results.discard()
	bar := cli.NewBar(notes, 1, progressbar.OptionShowCount(), progressbar.OptionSetPredictTime(true))
	config.Progress = func(done, all int, chart string) {
		bar.SetAll(int64(all))
		bar.Describe("figure %s", chart)
		bar.Set(int64(done))
	}
	var charts []figures.Chart
	err = figures.Run(ctx, config, func(chart figures.Chart) error {
		bar.Clear()
		charts = append(charts, chart)
		return errors.Join(chart.Draw(o.Plots, o.style), results.add(chart))
	})
	bar.Clear()
	if err != nil {
		return errors.Join(err, results.keep())
	}
	return errors.Join(results.keep(), o.conclude(charts, out))
}
