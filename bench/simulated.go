package bench

import (
	"context"
	"fmt"
	"slices"
	"time"

	"paxon/bench/internal/model"
	"paxon/node"
)

// MaxSimulated is the most processes of a simulated cluster.
const MaxSimulated = node.MaxProcesses

// Simulation predicts the points of a Config. The real parts run in virtual time, and each process has a
// machine of its own. Of the Config it uses Settings, Duration, WarmUp, RoundTrip, Places, Client, LoadPlace,
// Kill, Timeline, Suspicion, Catalog, Payload and Progress.
type Simulation struct {
	// Costs names a YAML file with the costs of the machines. Those that it lacks have their defaults.
	Costs string
	// Curve, if not nil, raises the rate of each setting as RunCurves does.
	Curve *Curve
	// FixedWarmUp and FixedDuration keep to the times of the Config. Otherwise a time ends early once it has
	// had many events, and goes on until a slow load has had enough answers. A run with a fault, a
	// timeline or a load that moves always keeps to its Duration.
	FixedWarmUp, FixedDuration bool
	// Slow, if not nil, makes a machine slow.
	Slow *Slow
	// Passed is called now and then with the virtual time of the present point. It may be nil.
	Passed func(time.Duration)
}

// Slow says which machine of a Simulation is slow, and from when on.
type Slow struct {
	Who   At      `json:"who"`   // As in Kill.
	Times int     `json:"times"` // Its processor and its disk take so many times as long: 2 to 10,000.
	After float64 `json:"after"` // As a share of Duration. With 0 it is slow in the warm-up too.
}

const mostSlowness = 10_000

// Check returns a *ConfigError if a configuration is invalid, or has something that is not simulated.
func (s Simulation) Check(c Config) error {
	some := func(has func(Setting) bool) bool { return slices.ContainsFunc(c.Settings, has) }
	for _, unfit := range []struct {
		setting string
		given   bool
	}{
		{"peer", some(func(s Setting) bool { return s.System != "" })},
		{"storage", c.Prepare || some(func(s Setting) bool { return s.Storage != "" })},
		{"in-process", some(func(s Setting) bool { return s.InProcess })},
		{"callers", some(func(s Setting) bool { return s.Callers })},
		{"kill", c.Lie != nil || some(func(s Setting) bool { return s.Fault != "" })},
		{"hosts", len(c.Machines) > 0},
		{"messages", c.Messages != 0},
	} {
		if unfit.given {
			return wrong(unfit.setting, "in a simulation", "none, because it needs real processes")
		}
	}
	c.Repeat = 1
	if err := c.check(MaxSimulated); err != nil || s.Slow == nil {
		return err
	}
	if s.Slow.Times < 2 || s.Slow.Times > mostSlowness {
		return wrong("slow", s.Slow.Times, fmt.Sprintf("2 to %d times as slow", mostSlowness))
	}
	if !(s.Slow.After >= 0 && s.Slow.After <= 1) {
		return wrong("slow", fmt.Sprintf("at %g%%", 100*s.Slow.After), "0% to 100% of --duration")
	}
	for _, setting := range c.Settings {
		if !c.strikes(s.Slow.Who, setting.Processes) {
			return wrong("slow", s.Slow.Who, "leader, other, "+c.names(setting.Processes))
		}
	}
	return nil
}

// Run simulates each point once. The same arguments give the same Prediction on every computer. The error is
// a *ConfigError, a *node.ConfigError of the file Costs, one of a variant that fails, or the cause of ctx.
// After an error the Prediction has the points that were finished.
func (s Simulation) Run(ctx context.Context, config Config) (Prediction, error) {
	if err := s.Check(config); err != nil {
		return Prediction{}, err
	}
	costs, err := readCosts(s.Costs)
	if err != nil {
		return Prediction{}, err
	}
	p := predictor{Simulation: s, run: run{Config: config}, costs: costs}
	for _, setting := range config.Settings {
		p.run.settings = append(p.run.settings, setting.withDefaults(config.Catalog))
	}
	if err = p.predictAll(ctx); s.Curve != nil {
		sortByRate(p.points, func(p predicted) Setting { return p.Setting })
	}
	p.run.progress(len(p.points), len(p.points), Setting{})
	return Prediction{
		points: p.points, costs: p.costs, slow: s.Slow, partial: p.run.conflicting(),
		conditions: Conditions{
			Duration: config.Duration.Seconds(), Flags: config.flags(),
			Others: &Others{RoundTrips: p.run.roundTrips()},
		},
	}, err
}

// predictor is what Simulation.Run does.
type predictor struct {
	Simulation
	run    run
	costs  model.Costs
	points []predicted
}

func (p *predictor) predictAll(ctx context.Context) error {
	settings := p.run.settings
	if p.Curve != nil {
		if len(p.Curve.Rates) == 0 {
			return climbAll(settings, true, func(s Setting) ([]Repetition, error) {
				point, err := p.predict(ctx, s, 0)
				return []Repetition{point.measured}, err
			})
		}
		settings = p.Curve.product(settings)
	}
	for _, s := range settings {
		if _, err := p.predict(ctx, s, len(settings)); err != nil {
			return err
		}
	}
	return nil
}

// predict adds a point, which is one of all. It finds out whether the point follows from the costs. Where no
// bottleneck tells, it simulates the point again on machines that take twice as long for everything.
func (p *predictor) predict(ctx context.Context, s Setting, all int) (predicted, error) {
	p.run.progress(len(p.points), all, s)
	point, err := p.simulate(ctx, s, p.costs)
	if err != nil {
		return point, cause(ctx, fmt.Errorf("%s: %w", s, err))
	}
	switch point.Bottleneck.Resource {
	case uplink, downlink:
	case processor, disk:
		point.Assumed = true
	default:
		if point.Assumed = s.Bandwidth == 0 && p.run.longest(s.Processes) == 0; point.Assumed {
			break
		}
		slow := p.costs
		slow.Each(func(_ string, cost *time.Duration) { *cost *= 2 })
		other, err := p.simulate(ctx, s, slow)
		if err != nil {
			return point, cause(ctx, fmt.Errorf("%s, with twice the costs: %w", s, err))
		}
		const sensitive = 1.1
		point.Assumed = point.PerSecond > sensitive*other.PerSecond || other.P50 > sensitive*point.P50
	}
	p.points = append(p.points, point)
	return point, nil
}
