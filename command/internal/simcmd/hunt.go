package simcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"runtime/debug"
	"strings"
	"time"

	"github.com/schollz/progressbar/v3"

	"paxon/command/internal/cli"
	"paxon/command/internal/simulate"
	"paxon/sim"
)

// Hunted is what the runs of one kind have shown.
type Hunted struct {
	simulate.Kind
	simulate.Report
	Violation *simulate.ViolationError // Nil if all properties held.
}

// Run does the runs, or replays a schedule, and prints what that has shown.
func (o *Options) Run(ctx context.Context, out, notes io.Writer) error {
	if o.Replay != "" {
		verdict := cli.Verdict{Success: "passed: the checked properties held in the replayed run"}
		err := o.replay(out, &verdict)
		return verdict.Print(ctx, out, err)
	}
	kinds, err := o.plan(notes)
	if err != nil {
		return err
	}
	defer collectSeldom()()
	all, err := o.hunt(ctx, kinds, notes)
	verdict := o.Verdict(all, len(kinds))
	if len(all) == 0 {
		return verdict.Print(ctx, out, err)
	}
	if len(kinds) == 1 {
		err = errors.Join(err, printKind(out, all[0]))
	} else {
		finished := err == nil
		err = errors.Join(err, PrintTable(out, all, finished))
	}
	var scope strings.Builder
	err = errors.Join(err, printVerdicts(out, all), printScope(io.MultiWriter(out, &scope), all))
	verdict.Success += cli.Caveat(scope.String())
	for _, h := range all {
		if h.Violation != nil {
			err = errors.Join(err, o.explain(ctx, h, out, notes))
		}
	}
	if o.Coverage {
		missing := demandMarks(all)
		if err == nil && missing != nil {
			verdict.Failure = "the runs never showed some of the events that --coverage demands"
		}
		err = errors.Join(err, printCoverage(out, all), missing)
	}
	return verdict.Print(ctx, out, err)
}

// collectSeldom makes the garbage collector run seldom, because next to nothing of a run stays in memory. It
// changes nothing if GOGC is set. It returns what restores the collector.
func collectSeldom() (restore func()) {
	if os.Getenv("GOGC") != "" {
		return func() {}
	}
	const percent = 1600 // Of 4 MiB, the least that the collector counts.
	before := debug.SetGCPercent(percent)
	return func() { debug.SetGCPercent(before) }
}

// hunt does the runs of each kind, one kind after the other. It goes on after a violation, and ends with the
// context: what was done until then is in the list.
func (o *Options) hunt(ctx context.Context, kinds []simulate.Kind, notes io.Writer) (
	all []Hunted, err error,
) {
	progress := newProgress(notes, o.Seeds, len(kinds))
	defer progress.bar.Clear()
	for _, kind := range kinds {
		h := Hunted{Kind: kind}
		if kind.Verdict != nil {
			kind.Do = kind.Verdict
		}
		if o.Trace != "" {
			h.Report, err = o.traced(kind)
		} else {
			h.Report, err = simulate.Run(ctx, simulate.Config{
				Kind: kind, First: o.Seed, Seeds: o.Seeds, Workers: runtime.GOMAXPROCS(0),
				Coverage: o.Coverage, Progress: progress.of(kind),
			})
		}
		if violation, ok := errors.AsType[*simulate.ViolationError](err); ok {
			h.Violation, err = violation, nil
		}
		for _, seed := range h.Unfinished {
			progress.bar.Clear()
			cli.Say(notes, "seed %d of %s has not ended: its run is very long, or a part loops for ever\n",
				seed, h.what())
		}
		if h.Runs > 0 {
			all = append(all, h)
		}
		if err != nil {
			return all, err
		}
	}
	return all, nil
}

// traced does one run and writes its trace.
func (o *Options) traced(kind simulate.Kind) (report simulate.Report, err error) {
	var result simulate.Result
	err = cli.WriteTrace(o.Trace, func(t *sim.Trace) {
		begun := time.Now()
		result = kind.Trace(o.Seed, o.Coverage, t)
		report.Add(result)
		report.Time = time.Since(begun)
	})
	if err == nil && result.Violation != nil {
		err = &simulate.ViolationError{Seed: o.Seed, Violation: result.Violation}
	}
	return report, err
}

// Again is the command that repeats the run of a violation, and writes its trace.
func (o *Options) Again(h Hunted) string {
	what := fmt.Sprintf("%s sim --variant %s --processes %d --seed %d",
		o.Program.Name, h.Variant.Name, h.Processes, h.Violation.Seed)
	switch h.Part {
	case sim.OfCASPaxos:
		return fmt.Sprintf("%s sim --part caspaxos --processes %d --seed %d --trace run.ndjson",
			o.Program.Name, o.Processes, h.Violation.Seed)
	case sim.OfConsensus, sim.OfRegister:
		return what + " --part " + string(h.Part)
	case sim.OfMachine:
		what += " --part machine"
	case sim.OfBroadcast:
	}
	if o.given("edits") && h.Variant.Fixed == "" { // Only --variant all takes the flag otherwise.
		what += fmt.Sprintf(" --edits %d", o.Edits)
	}
	if o.Joins {
		what += " --joins"
	}
	if o.Terms {
		what += " --terms"
	}
	if o.Liars > 0 || o.given("liars") {
		what += fmt.Sprintf(" --liars %d", o.Liars)
	}
	if o.given("failover") {
		what += " --failover " + o.Failover
	}
	if o.given("links") {
		what += " --links " + o.Links
	}
	if o.given("aim") {
		what += " --aim " + o.Aim
	}
	if o.given("lies") {
		what += " --lies " + o.Lies
	}
	return what + fmt.Sprintf(" --steps %d --faults %s --broadcasts %d --together %d --duration %v "+
		"--trace run.ndjson", o.Steps, o.Faults, o.Broadcasts, o.Together, o.Duration)
}

// demandMarks fails for the marks that runs must make and never did.
func demandMarks(all []Hunted) (err error) {
	for _, h := range all {
		var missing []fmt.Stringer
		for _, mark := range h.Marks.Missing(sim.Sometimes(h.Variant, h.Part)) {
			missing = append(missing, mark)
		}
		for _, mark := range h.Machine.Missing(h.machineMarks()) {
			missing = append(missing, mark)
		}
		for _, mark := range h.Edits.Missing(h.EditMarks) {
			missing = append(missing, mark)
		}
		for _, mark := range h.Lies.Missing(h.LieMarks) {
			missing = append(missing, mark)
		}
		for _, mark := range h.Memory.Missing(sim.SometimesInMemory(h.Variant, h.Part)) {
			missing = append(missing, mark)
		}
		for _, mark := range h.Failover.Missing(h.FailoverMarks) {
			missing = append(missing, mark)
		}
		if len(missing) > 0 {
			err = errors.Join(err, fmt.Errorf("%d runs of %s never showed: %v; expected each within "+
				"a thousand runs of three processes with all faults",
				h.Runs, h.what(), missing))
		}
	}
	return err
}

// machineMarks lists the marks of machines that the runs must make.
func (h Hunted) machineMarks() []sim.MachineMark {
	if h.Part != sim.OfMachine {
		return nil
	}
	return sim.SometimesInMachines(h.Variant)
}

// what names the runs: a variant, or a part of it.
func (h Hunted) what() string {
	if h.Part == sim.OfBroadcast {
		return h.Variant.Name
	}
	return fmt.Sprintf("the %s of %s", h.Part, h.Variant.Name)
}

// progress shows on a terminal how many runs of all kinds are done.
type progress struct {
	bar  cli.Bar
	done uint64 // Of the kinds before.
	each uint64
}

func newProgress(notes io.Writer, each uint64, kinds int) *progress {
	p := &progress{each: each}
	if each > 1 || kinds > 1 {
		p.bar = cli.NewBar(notes, int64(min(each, 1<<55))*int64(kinds), progressbar.OptionShowIts(),
			progressbar.OptionSetItsString("runs"), progressbar.OptionThrottle(100*time.Millisecond))
	}
	return p
}

// of is what shows the progress of the next kind, nil if there is no terminal.
func (p *progress) of(kind simulate.Kind) func(done uint64) {
	if !p.bar.Shown() {
		return nil
	}
	const stride = 64 // Runs of a part alone take some 30 µs.
	before := p.done
	p.done += p.each
	p.bar.Describe("%s %s", cmp.Or(kind.Variant.Name, "?"), kind.Part)
	return func(done uint64) {
		if done%stride == 0 {
			p.bar.Set(int64(before + done))
		}
	}
}
