package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"paxon/bench/internal/fulldisk"
	"paxon/bench/internal/gauge"
	"paxon/bench/internal/journal"
	"paxon/internal/tooling/output"
	"paxon/process"
)

// startTries is how often a cluster is started if other programs take its ports.
const startTries = 3

// mostFailures is how many repetitions in a row fail before a host counts as lost.
const mostFailures = 3

// run is what Run does.
type run struct {
	Config
	settings []Setting // Without gaps.
	probes   *probes
	points   [][]Repetition // By setting.
	failures []Failure
	inARow   int // Failures since the last repetition that was measured.

	journal *journal.File
	foreign error            // Of a repetition that the journal of another build lacks.
	last    map[int]finished // By setting.
	// now are the present conditions. A resumed run shows those of its busiest part.
	now, shown Conditions
	described  bool             // The other programs have been asked.
	processors gauge.Processors // At the start.
}

// Run measures each setting Repeat times, in turn with the others and with the limits in between, and
// checks the deliveries. When it returns, all its processes have ended, and all its files except profiles
// are removed. The error is a *ConfigError, another one of this package, or the cause of ctx.
// After an error the report has the repetitions that were finished, and no point without one.
func Run(ctx context.Context, config Config) (report Report, err error) {
	return reported(ctx, config, nil, func(r *run) error { return r.measure(ctx, 0) })
}

// Measure measures the first setting once, without the limits of the machine. Name is for files of profiles.
// It is for programs that have rounds and limits of their own. Otherwise it is like Run.
func Measure(ctx context.Context, config Config, name string) (result Repetition, err error) {
	err = prepared(ctx, config, false, func(r *run) error {
		result, err = r.repetition(ctx, r.settings[0], 0, cmp.Or(name, "point1-round1"))
		return err
	})
	return result, err
}

// reported has measurements made, with the limits of the machine, and reports them.
func reported(
	ctx context.Context, config Config, curve *Curve, measure func(r *run) error,
) (report Report, err error) {
	err = prepared(ctx, config, true, func(r *run) error {
		r.Prepare = r.Prepare || r.hasPeers() && !r.faulty() // As the other systems are.
		for i, s := range r.settings {
			if s.System == "" {
				r.settings[i].Storage = r.storage(s)
			}
		}
		report.partial = r.conflicting()
		defer func() { r.journal.Close() }()
		if err := r.resume(ctx, curve); err != nil {
			return err
		}
		r.probes = newProbes(r.Dir, r.WarmUp+r.Duration)
		r.processors, r.last = gauge.ReadProcessors(), map[int]finished{}
		err := errors.Join(measure(r), r.probes.close())
		report.Conditions, report.Failures = r.shown, r.failures
		for i, s := range r.settings {
			if report.Conditions.Missing += r.Repeat - len(r.points[i]); len(r.points[i]) == 0 {
				continue
			}
			report.Points = append(report.Points, r.point(i, s))
		}
		for _, f := range r.failures {
			err = errors.Join(err, f.Err)
		}
		return errors.Join(err, r.foreign)
	})
	return report, err
}

// point puts together the repetitions of the setting with an index.
func (r *run) point(i int, s Setting) Point {
	p := pointOf(s, r.points[i], r.last[i].Limits, r.last[i].Bandwidths)
	if r.RoundTrip != nil || len(r.shown.hosts()) > 0 { // LeastLatency knows only this machine's loopback.
		p.LatencyRatio = nil
	}
	return p
}

// storage is that of Paxon in a setting, and of a System that is built on Setup.Node.
func (r *run) storage(s Setting) Storage {
	if r.Prepare && !s.Fault.restarts() {
		return cmp.Or(s.Storage, TunedStorage)
	}
	return cmp.Or(s.Storage, DefaultStorage)
}

// prepared does something with a directory and complete settings. A survey finds the conditions first,
// which takes over 100 ms.
func prepared(ctx context.Context, config Config, survey bool, do func(r *run) error) (err error) {
	if err := config.Check(); err != nil {
		return err
	}
	if len(config.Program) == 0 {
		executable, err := os.Executable()
		if err != nil {
			return err
		}
		config.Program = []string{executable}
	}
	if len(config.Peers) == 0 {
		config.Peers = config.Program
	}
	dir, err := os.MkdirTemp(config.Dir, "paxon-bench-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	r := &run{Config: config, points: make([][]Repetition, len(config.Settings))}
	r.Dir = dir
	for _, s := range config.Settings {
		r.settings = append(r.settings, s.withDefaults(config.Catalog))
	}
	if r.Suspicion == 0 && !r.faulty() { // A leader that is far away is not suspected by mistake.
		for _, s := range r.settings {
			r.Suspicion = max(r.Suspicion, suspicion, suspectedAfter*r.longest(s.Processes))
		}
	}
	if survey { // The busy programs are part of the run, so they come later.
		r.now = conditionsOf(r.Config)
	}
	stop, err := r.startBusy(ctx)
	defer stop()
	if err == nil {
		err = do(r)
	}
	if err != nil {
		return cause(ctx, err)
	}
	return nil
}

// Overhead estimates how long one round over the settings takes besides warm-up and duration. In that
// time clusters start and end, and the limits are measured. A slow machine takes longer.
func Overhead(settings []Setting) time.Duration {
	const start, startOf = 700 * time.Millisecond, 100 * time.Millisecond
	sizes, logs := map[int]bool{}, map[int]bool{}
	var sum time.Duration
	for _, s := range settings {
		sum += start + time.Duration(s.Processes)*startOf
		sizes[s.Size], logs[s.Processes] = true, true
	}
	return sum + time.Duration(len(sizes))*3*limitTime + time.Duration(len(logs))*6*bandwidthTime
}

// measure goes round the settings, from a round on.
func (r *run) measure(ctx context.Context, round int) error {
	all := r.Repeat * len(r.settings)
	for ; round < r.Repeat; round++ {
		for done, i := range order(r.settings, round) {
			r.progress(round*len(r.settings)+done, all, r.settings[i])
			if err := r.once(ctx, round, i); err != nil {
				return err
			}
		}
	}
	r.progress(all, all, Setting{})
	return nil
}

// order returns the indexes of the settings for a round. Those with the same load follow each other, and in
// each round another one of them is the first (B5).
func order(settings []Setting, round int) (indexes []int) {
	rivals := map[Setting][]int{}
	for i, s := range settings {
		rivals[s.work()] = append(rivals[s.work()], i)
	}
	for i, s := range settings {
		if all := rivals[s.work()]; all[0] == i {
			first := round % len(all)
			indexes = append(append(indexes, all[first:]...), all[:first]...)
		}
	}
	return indexes
}

// once adds one repetition of a setting: that of the journal, or a new one.
func (r *run) once(ctx context.Context, round, i int) error {
	s, name := r.settings[i], fmt.Sprintf("point%d-round%d", i+1, round+1)
	var failed error // Of the cluster. Other errors end the run.
	f, err := journal.Once(r.journal, name+" "+s.Load(), func() (f finished, err error) {
		if err := r.others(ctx, &r.now); err != nil {
			return f, err
		}
		if s.Fault == "" { // No limit of the machine bounds a gap.
			if err = r.probes.measure(ctx, round, s); err == nil && r.Majority {
				err = r.probes.measureMajority(ctx, round, s)
			}
			if err != nil {
				return f, fulldisk.Explain(err)
			}
			f.Limits, f.Bandwidths = r.probes.found(s)
		}
		if f.Repetition, failed = r.repetition(ctx, s, round, name); failed == nil {
			r.inARow = 0
		}
		r.now.Steal = gauge.ReadProcessors().StolenSince(r.processors)
		f.Repetition.Round, f.Conditions = round+1, r.now
		return f, failed
	})
	if failed != nil {
		return r.fail(ctx, Failure{s, round + 1, fmt.Errorf("%s: %w", s, failed)})
	}
	if _, foreign := errors.AsType[*journal.ForeignError](err); foreign && r.KeepGoing {
		r.foreign, err = err, nil // Later repetitions may be there.
	} else if err == nil {
		if len(r.last) == 0 || f.Conditions.occupied() >= r.shown.occupied() {
			r.shown = f.Conditions
		}
		r.points[i], r.last[i] = append(r.points[i], f.Repetition), f
	}
	return err
}

// fail records a failure, or returns its error if it ends the run.
func (r *run) fail(ctx context.Context, f Failure) error {
	hosts := strings.Join(r.now.hosts(), ", ")
	if _, stalled := errors.AsType[*StallError](f.Err); stalled && hosts != "" {
		f.Err = fmt.Errorf("%w; but first check that no firewall closes the ports from 20000 on between %s",
			f.Err, hosts)
	}
	if r.inARow++; !r.KeepGoing || ctx.Err() != nil || hosts != "" && r.inARow == mostFailures {
		return f.Err
	}
	r.failures = append(r.failures, f)
	return nil
}

func (r *run) progress(done, all int, next Setting) {
	if r.Progress != nil {
		r.Progress(done, all, next)
	}
}

// repetition measures a setting once, on a cluster of its own.
func (r *run) repetition(
	ctx context.Context, s Setting, round int, name string,
) (result Repetition, err error) {
	err = r.onCluster(ctx, s, name, func(c *cluster, dir string) error {
		m, err := c.measure(ctx, r.WarmUp, r.Duration, uint64(round))
		if err != nil {
			return err
		}
		if err := r.keepProfiles(m, name); err != nil {
			return err
		}
		if result, err = m.repetition(s, r.Timeline); err == nil && result.Long != nil {
			err = c.reopen(ctx, dir, result.Long)
		}
		return err
	})
	return result, err
}

// onCluster calls use with a new cluster. It begins again if another program has taken a port.
func (r *run) onCluster(ctx context.Context, s Setting, name string, use func(*cluster, string) error) error {
	for try := 1; ; try++ {
		err := r.try(ctx, s, name, use)
		failed, ok := errors.AsType[*childError](err)
		if !ok || !failed.portLost || try == startTries {
			return err
		}
	}
}

func (r *run) try(ctx context.Context, s Setting, name string, use func(*cluster, string) error) (err error) {
	dir := filepath.Join(r.Dir, name)
	if err := os.Mkdir(dir, 0o700); err != nil {
		return fulldisk.Explain(err)
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	c, err := r.openCluster(ctx, dir, s)
	defer func() {
		closeErr := c.close(ctx) // Only then has all output of the children arrived.
		err = errors.Join(c.explainFull(err), closeErr)
	}()
	if err != nil {
		return err
	}
	return use(c, dir)
}

// keepProfiles writes the CPU profiles of a measurement, if there are any.
func (r *run) keepProfiles(m measurement, name string) error {
	for child, after := range m.after {
		if len(after.Profile) == 0 {
			continue
		}
		of := "load"
		if len(child.nodes) > 0 {
			of = child.nodes[0].String()
		}
		path := filepath.Join(r.Profiles, fmt.Sprintf("%s-%s.pprof", name, of))
		if err := output.WriteBytes(path, output.Private, after.Profile); err != nil {
			return err
		}
	}
	return nil
}

// hasClient says that the load has a process of its own.
func (c Config) hasClient() bool {
	return c.Kill != nil || c.faulty() || c.Client || !c.LoadFrom.isHere()
}

// program is the command of Paxon on a machine, or that of the other systems.
func (r *run) program(on Machine, peers bool) []string {
	switch {
	case peers && on.Peers != "":
		return []string{on.Peers}
	case peers:
		return r.Peers
	case on.Program != "":
		return []string{on.Program}
	}
	return r.Program
}

// machineOf is where a process runs.
func (r *run) machineOf(id process.ID) Machine {
	if len(r.Machines) == 0 {
		return Machine{}
	}
	return r.Machines[memberOf(id)%len(r.Machines)]
}

// roundTrips are those between the most processes of a setting.
func (r *run) roundTrips() (all [][]float64) {
	if r.RoundTrip == nil {
		return nil
	}
	most := 0
	for _, s := range r.settings {
		most = max(most, s.Processes)
	}
	for a := range most {
		var row []float64
		for b := range most {
			row = append(row, r.RoundTrip(a, b).Seconds()*1e3)
		}
		all = append(all, row)
	}
	return all
}

// clean removes what a child has stored on another machine.
func (r *run) clean(ctx context.Context, child *remote) error {
	if child.machine.isHere() || len(child.nodes) == 0 || child.dir == child.machine.Dir {
		return nil
	}
	ctx = context.WithoutCancel(ctx) // Also after an interruption.
	cleaner, err := startRemote(r.program(child.machine, false), child.machine, nil)
	if err != nil {
		return err
	}
	defer cleaner.kill()
	_, err = askOne(ctx, "the removal of "+child.dir, cleaner, request{Do: doRemove, Dir: child.dir})
	return err
}
