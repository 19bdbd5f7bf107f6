package explorecmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"runtime/debug"
	"strings"
	"time"

	"github.com/schollz/progressbar/v3"

	"paxon/command/internal/cli"
	"paxon/explore"
	"paxon/explore/setting"
	"paxon/sim"
)

// Run searches, or repeats the choices of a schedule, and prints what that has shown.
func (o *Options) Run(ctx context.Context, out, notes io.Writer) error {
	if o.Schedule != "" {
		verdict := cli.Verdict{Success: "passed: the checked properties held in the replayed choices"}
		err := o.replay(out, &verdict)
		if o.Trace == "/dev/stdout" { // Standard output is NDJSON.
			out = notes
		}
		return verdict.Print(ctx, out, err)
	}
	if err := o.checkTable(); err != nil {
		return err
	}
	searches, err := o.searches()
	if err != nil {
		return err
	}
	if o.Table { // Standard output is Markdown.
		verdict := cli.Verdict{Success: "each search has ended as the table expects"}
		err := searches[0].run(ctx, out, notes)
		return verdict.Print(ctx, notes, err)
	}
	for _, one := range searches {
		if err := one.run(ctx, out, notes); err != nil {
			return verdictOf(searches).Print(ctx, out, err)
		}
	}
	var scope strings.Builder
	err = printScope(io.MultiWriter(out, &scope), searches)
	verdict := verdictOf(searches)
	verdict.Success += cli.Caveat(scope.String())
	return verdict.Print(ctx, out, err)
}

// run does one search, or those of the table.
func (o *Options) run(ctx context.Context, out, notes io.Writer) error {
	config := o.config
	if config.Bytes > 0 {
		before := debug.SetMemoryLimit(int64(min(config.Bytes/8*7, 1<<62)))
		defer debug.SetMemoryLimit(before)
	}
	if o.Table {
		only := setting.Part("")
		if o.given("part") {
			only = o.Part
		}
		return searchTable(ctx, config, only, out, notes)
	}
	r, err := search(ctx, config, notes)
	if _, unsearchable := errors.AsType[*explore.UnsearchableError](err); unsearchable {
		return err
	}
	o.result = r
	if !o.given("part") {
		_, said := fmt.Fprintln(out, o.chosen())
		err = errors.Join(err, said)
	}
	if err = errors.Join(err, printResult(out, r)); err != nil {
		return err
	}
	if r.Violation == nil {
		if _, err := fmt.Fprint(out, o.bounds()); err != nil {
			return err
		}
	}
	switch {
	case r.Violation != nil:
		return errors.Join(violated(r.Violation), o.leave(r, out))
	case r.Cut == "" && len(r.Never) > 0:
		return fmt.Errorf("the search is complete, and in no run: %s; expected each in some: "+
			"try a flag of the line \"left out\", such as --timers for a part that waits for a timer",
			strings.Join(r.Never, "; "))
	}
	return nil
}

// violated is the error for a violation. It has no time, because a search has none.
func violated(v *sim.Violation) error { return fmt.Errorf("%s is violated: %s", v.Property, v.Detail) }

// search searches, and shows its progress on a terminal.
func search(ctx context.Context, config explore.Config, notes io.Writer) (explore.Result, error) {
	bar := cli.NewBar(notes, -1, progressbar.OptionSetElapsedTime(true))
	defer bar.Clear()
	if bar.Shown() {
		begun := time.Now()
		config.Progress = func(p explore.Progress) {
			bar.Describe("%d states, %.0f states/s; depth %d: %d of %d",
				p.States, float64(p.States)/time.Since(begun).Seconds(),
				p.Depth, p.Expanded, p.Frontier)
			bar.Turn()
		}
	}
	return explore.Run(ctx, config)
}

// printResult says what a search has shown.
func printResult(w io.Writer, r explore.Result) error {
	end := "complete"
	switch {
	case r.Cut != "":
		end = "cut at " + r.Cut
	case r.Violation != nil:
		end = "ended by a violation"
	}
	_, err := fmt.Fprintf(w, "%s: %d states, %d transitions, depth %d, %d local states; %v, "+
		"%.0f states/s, %d MB\n", end, r.States, r.Transitions, r.Depth, r.Locals,
		r.Time.Round(time.Millisecond), float64(r.States)/r.Time.Seconds(), r.Bytes>>20)
	if r.Heeded != "" {
		_, said := fmt.Fprintf(w, "  searched again, with all late messages: %s\n", r.Heeded)
		err = errors.Join(err, said)
	}
	if len(r.Never) > 0 && (r.Cut != "" || r.Violation != nil) {
		_, said := fmt.Fprintf(w, "not seen until then: %s\n", strings.Join(r.Never, "; "))
		err = errors.Join(err, said)
	}
	for i, choice := range r.Schedule {
		_, said := fmt.Fprintf(w, "%3d  %s\n", i+1, choice)
		err = errors.Join(err, said)
	}
	return err
}
