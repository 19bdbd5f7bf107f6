package benchcmd

import (
	"context"
	"errors"
	"io"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"paxon/bench"
	"paxon/bench/tables"
	"paxon/command/internal/cli"
	"paxon/seasons/catalog"
)

// Options are the flags of paxon bench.
type Options struct {
	Program         cli.Program
	Bench           bench.Config
	Dimensions      bench.Dimensions
	Windows         []int
	At, Rates       []string
	Storages        []string
	Bandwidths      []string
	Fsync           string
	Consecutive     bool
	Quick           bool
	JSON, Benchstat string // Files, or "-".
	Plots           string
	FigureOptions
	TableOptions
	PictureOptions
	WorkloadOptions
	MixOptions
	StudyOptions
	CheckOptions
	RoundTripOptions
	SimulatedOptions
	// Given names the flags that the command line has, in alphabetical order.
	Given []string
}

// both is the --fsync or --scale that stands for each of two.
const both = "both"

func (o *Options) given(flag string) bool { return slices.Contains(o.Given, flag) }

// firstOf returns the first of some flags that is given, and otherThan the first given one that is not among
// them. Both return "" if there is none.
func (o *Options) firstOf(flags ...string) string { return first(flags, o.given) }

func (o *Options) otherThan(flags ...string) string {
	return first(o.Given, func(flag string) bool { return !slices.Contains(flags, flag) })
}

func first(flags []string, is func(string) bool) string {
	if i := slices.IndexFunc(flags, is); i >= 0 {
		return flags[i]
	}
	return ""
}

// byDefault sets the value of a flag, unless one of some flags is given.
func byDefault[T any](o *Options, value *T, to T, flags ...string) {
	if o.firstOf(flags...) == "" {
		*value = to
	}
}

// extendsWarmUp reports whether a warm-up may go on for the first window: no flag has fixed its time.
func (o *Options) extendsWarmUp() bool { return !o.given("warm-up") && !o.Quick }

// Run measures what the flags ask for.
func (o *Options) Run(ctx context.Context, out, notes io.Writer) error {
	if err := o.checkSimulated(); err != nil {
		return err
	}
	if err := errors.Join(o.planCheck(), o.planPictures(), o.planResume()); err != nil {
		return err
	}
	if o.given("distribution") && strings.TrimSpace(o.Distribution) == "" {
		return cli.Usagef("--distribution %q: expected a name, such as uniform or zipfian", o.Distribution)
	}
	o.warn(notes)
	switch {
	case o.Simulated:
		return o.runSimulated(ctx, out, notes)
	case o.given("table") && o.checks():
		return o.checkTables(ctx, out)
	case o.given("table"):
		return o.runTables(ctx, out, notes)
	case o.given("figure"):
		return o.runFigures(ctx, out, notes)
	case o.given("workload"):
		return cli.Usagef("--workload: expected --table kv with it")
	}
	return o.runPoints(ctx, out, notes)
}

// planResume refuses a file that would get no repetitions, or that a report would replace.
func (o *Options) planResume() error {
	same := func(other string) bool {
		a, errA := filepath.Abs(o.Bench.Resume)
		b, errB := filepath.Abs(other)
		return a == b && errA == nil && errB == nil
	}
	switch {
	case !o.given("resume"):
	case o.given("table") && o.Table != tables.SeasonsTable:
		return cli.Usagef("--resume and --table %s: expected --table seasons, or no table", o.Table)
	case slices.ContainsFunc([]string{"", "-", o.JSON, o.Benchstat}, same):
		return cli.Usagef("--resume %q: expected a file that no other flag names", o.Bench.Resume)
	}
	return nil
}

// Plan completes the configuration with the flags, and checks it. The error is a *cli.UsageError.
func (o *Options) Plan(ctx context.Context, notes io.Writer) error {
	_, all := o.variantNames()
	if err := o.planStudy(); err != nil {
		return err
	}
	if err := o.planMixes(); err != nil {
		return err
	}
	if err := o.planDimensions(); err != nil {
		return err
	}
	o.Bench.Settings = o.Dimensions.Settings()
	if err := o.checkNumbers(all, notes); err != nil {
		return err
	}
	if err := o.addPeers(ctx, notes); err != nil {
		return err
	}
	o.addFaults()
	o.Bench.ExtendWarmUp = o.extendsWarmUp()
	if err := o.checkPoints(); err != nil {
		return cli.Usagef("--%w", err)
	}
	if o.Quick {
		if err := o.shorten(); err != nil {
			return err
		}
	}
	return errors.Join(cli.CheckDirectory("plots", o.Plots), cli.CheckDirectory("profiles", o.Bench.Profiles))
}

// checkNumbers refuses points whose variant does not take the number of processes. Of all variants, it
// leaves those points out.
func (o *Options) checkNumbers(all bool, notes io.Writer) error {
	for _, n := range slices.Compact(slices.Sorted(slices.Values(o.Dimensions.Processes))) {
		if n < 1 || n > o.mostProcesses() {
			continue // Config.Check refuses it.
		}
		if all {
			accepting := o.Program.AcceptingOf(o.Program.Catalog.Variants(), notes, n, o.mostProcesses())
			o.Bench.Settings = slices.DeleteFunc(o.Bench.Settings, func(s bench.Setting) bool {
				return s.Processes == n && !slices.ContainsFunc(accepting, func(e catalog.Entry) bool {
					return e.Name == s.Variant
				})
			})
			continue
		}
		for _, name := range o.Dimensions.Variants {
			v, err := o.Program.Catalog.ByName(name)
			if err != nil {
				continue // As above.
			}
			if err := cli.CheckNumber(v, n, o.mostProcesses()); err != nil {
				return err
			}
		}
	}
	return nil
}

// planDimensions makes dimensions of the flags that are given as text.
func (o *Options) planDimensions() error {
	d := &o.Dimensions
	switch o.Fsync {
	case both:
		d.Fsync = []bool{true, false}
	case "on", "off":
		d.Fsync = []bool{o.Fsync == "on"}
	default:
		return cli.Usagef("--fsync %q: expected on, off or both", o.Fsync)
	}
	d.Variants, _ = o.variantNames()
	if !o.given("processes") && !o.given("rtt") {
		o.outnumberLiars()
	}
	for _, at := range o.At {
		d.At = append(d.At, bench.At(at))
	}
	for _, storage := range o.Storages {
		d.Storages = append(d.Storages, bench.Storage(storage))
	}
	if o.Consecutive && o.given("window") {
		return cli.Usagef("--consecutive and --window: expected one of them")
	}
	if o.Consecutive {
		o.Windows = []int{1}
	}
	for _, w := range o.Windows {
		if w < 1 {
			return cli.Usagef("--window %d: expected 1 or more", w)
		}
		d.Windows = append(d.Windows, uint64(w))
	}
	for _, b := range d.Batches {
		if b < 1 {
			return cli.Usagef("--batch %d: expected 1 or more bytes", b)
		}
	}
	if o.JSON == "-" && o.Benchstat == "-" {
		return cli.Usagef("--json - and --benchstat -: expected one of them to be a file")
	}
	return o.planRates()
}

// outnumberLiars raises the default number of processes until each Byzantine variant takes it.
func (o *Options) outnumberLiars() {
	d := &o.Dimensions
	for _, name := range d.Variants {
		v, err := o.Program.Catalog.ByName(name)
		if err != nil || v.Liars == nil {
			continue
		}
		for i, n := range d.Processes {
			d.Processes[i] = v.Usual(n)
		}
	}
}

func (o *Options) planRates() error {
	d := &o.Dimensions
	for _, text := range o.Rates {
		r, err := strconv.ParseFloat(text, 64)
		if err != nil || !(r > 0 && r <= bench.MaxRate) {
			return cli.Usagef("--rate %q: expected a number above 0 and up to %g", text, bench.MaxRate)
		}
		d.Rates = append(d.Rates, r)
	}
	if (len(d.Rates)+len(d.Callers) > 0 || o.Curve) && !o.given("outstanding") {
		d.Outstandings = nil
	}
	if o.Curve {
		o.CurveRates, d.Rates = d.Rates, []float64{bench.FirstRate}
	}
	d.Poisson = o.Arrivals != "even"
	return nil
}

// What --quick keeps to.
const (
	quickTime   = 100 * time.Second      // For all repetitions, short of the two minutes that it promises.
	quickLeast  = 200 * time.Millisecond // A repetition is not shorter.
	quickWarmUp = 4                      // Times shorter than what is measured.
)

// refuseTimes refuses flags that --quick chooses itself.
func (o *Options) refuseTimes() error {
	if flag := o.firstOf("duration", "warm-up"); flag != "" {
		return cli.Usagef("--quick and --%s: expected one of them", flag)
	}
	return nil
}

// shorten sets the times that were not given so that all repetitions fit in quickTime.
func (o *Options) shorten() error {
	if err := o.refuseTimes(); err != nil {
		return err
	}
	for {
		measuring := quickTime/time.Duration(o.Bench.Repeat) - bench.Overhead(o.Bench.Settings)
		each := measuring / time.Duration(len(o.Bench.Settings))
		if each >= quickLeast {
			each = min(each, o.Bench.Duration+o.Bench.WarmUp)
			o.Bench.WarmUp = each / (quickWarmUp + 1)
			o.Bench.Duration = each - o.Bench.WarmUp
			return nil
		}
		if o.given("repeat") || o.Bench.Repeat <= 1 {
			return cli.Usagef("--quick with %d points, %d repetitions each: expected fewer, that fit in "+
				"two minutes", len(o.Bench.Settings), o.Bench.Repeat)
		}
		o.Bench.Repeat--
	}
}
