package benchcmd

import (
	"context"
	"errors"
	"io"
	"strconv"
	"strings"
	"time"

	"github.com/schollz/progressbar/v3"

	"paxon/bench"
	"paxon/command/internal/cli"
	"paxon/node"
)

// SimulatedOptions are the flags of paxon bench that predict points instead of measuring them.
type SimulatedOptions struct {
	Simulated bool
	Costs     string // A file.
	Slow      string
	slow      *bench.Slow
}

// forSimulations are the flags that go with --simulated.
func forSimulations() []string {
	return []string{
		"simulated", "costs", "processes", "variant", "fsync", "tls", "window", "consecutive", "batch", "at",
		"size", "outstanding", "rate", "arrivals", "curve", "bandwidth", "rtt", "duration", "warm-up",
		"suspicion", "json", "plots", "width", "no-title", "conflicts", "locality", "reads", "keys",
		"distribution", "kill", "slow", "timeline", "load-from",
	}
}

// checkSimulated refuses the flags that a simulation cannot honour, and those that need one.
func (o *Options) checkSimulated() error {
	if !o.Simulated {
		if flag := o.firstOf("costs", "slow"); flag != "" {
			return cli.Usagef("--%s without --simulated: expected both", flag)
		}
		return nil
	}
	if flag := o.otherThan(forSimulations()...); flag != "" {
		return cli.Usagef("--simulated and --%s: expected one of them, because a simulation has one "+
			"run of each point, and no real processes", flag)
	}
	switch {
	case o.given("arrivals") && len(o.Rates) == 0 && !o.Curve:
		return cli.Usagef("--arrivals without --rate or --curve: expected one of them too")
	case o.given("costs") && o.Costs == "":
		return cli.Usagef(`--costs "": expected the name of a file`)
	case len(faultsIn(o.Kill)) > 0:
		return cli.Usagef("--simulated and --kill %s: expected a process or a place with a time, such as "+
			"leader@50%%, because a list of faults needs real processes", o.Kill)
	}
	return nil
}

// planSlow reads leader=10, or leader=10@50%.
func (o *Options) planSlow() error {
	if !o.given("slow") {
		return nil
	}
	machine, after, timed := cutTime(o.Slow)
	who, factor, _ := strings.Cut(machine, "=")
	times, err := strconv.Atoi(factor)
	if err != nil || !timed && strings.Contains(o.Slow, "@") {
		return cli.Usagef("--slow %q: expected who is how many times as slow, and perhaps from when on, "+
			"such as leader=10 or p2=10@50%%", o.Slow)
	}
	o.slow = &bench.Slow{Who: bench.At(who), Times: times}
	if timed && after > 0 {
		if o.Curve {
			return cli.Usagef("--slow %s and --curve: expected a machine that is slow all the time", o.Slow)
		}
		o.slow.After = after
		o.watchFault()
	}
	return nil
}

// mostProcesses is the largest cluster.
func (o *Options) mostProcesses() int {
	if o.Simulated {
		return bench.MaxSimulated
	}
	return bench.MaxProcesses
}

// checkPoints checks the configuration of a simulation or a measurement.
func (o *Options) checkPoints() error {
	if o.Simulated {
		return bench.Simulation{Slow: o.slow}.Check(o.Bench)
	}
	return o.Bench.Check()
}

// runSimulated predicts every combination of the dimensions.
func (o *Options) runSimulated(ctx context.Context, out, notes io.Writer) error {
	if err := o.Plan(ctx, notes); err != nil {
		return err
	}
	results, err := textOrJSON[bench.Prediction](out, o.JSON)
	if err != nil {
		return err
	}
	defer results.discard()
	s := bench.Simulation{
		Costs: o.Costs, Slow: o.slow, FixedWarmUp: o.given("warm-up"), FixedDuration: o.given("duration"),
	}
	if o.Curve {
		s.Curve = &bench.Curve{Rates: o.CurveRates}
	}
	bar := cli.NewBar(notes, int64(len(o.Bench.Settings)), progressbar.OptionShowCount(),
		progressbar.OptionThrottle(100*time.Millisecond))
	var point string
	o.Bench.Progress = func(done, all int, next bench.Setting) {
		point = describe(next)
		bar.SetAll(int64(max(all, done+1))) // The length of a curve is not known.
		bar.Set(int64(done))
	}
	s.Passed = func(d time.Duration) { bar.Describe("%s: %.2f s simulated", point, d.Seconds()) }
	prediction, err := s.Run(ctx, o.Bench)
	bar.Clear()
	if wrong, ok := errors.AsType[*node.ConfigError](err); ok {
		return cli.Usagef("--costs: %w", wrong)
	}
	if wrong, ok := errors.AsType[*bench.ConfigError](err); ok && prediction.Len() == 0 {
		return cli.Usagef("--%w", wrong)
	}
	if prediction.Len() == 0 {
		return err
	}
	err = errors.Join(err, results.add(prediction), results.keep()) // What was finished is kept.
	if o.Plots != "" {
		err = errors.Join(err, prediction.Draw(o.Plots, o.style))
	}
	return err
}
