// Command peers measures Paxon beside other systems that replicate a sequence of messages, on the same
// work in the same run. See README.md.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"github.com/schollz/progressbar/v3"
	"github.com/spf13/cobra"
	"golang.org/x/term"

	"paxon/bench"
	"paxon/bench/peers/machines"
)

// Exit statuses.
const (
	statusFailure     = 1
	statusUsage       = 2
	statusInterrupted = 130
)

func main() {
	if bench.IsChild() {
		os.Exit(serveChild())
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	status := statusOf(ctx, os.Stderr, newCommand().ExecuteContext(ctx))
	os.Exit(status) //nolint:gocritic // Nothing is left to stop.
}

// serveChild runs a member of a measured cluster, and returns the exit status.
func serveChild() int {
	of, err := withCoded()
	if err != nil {
		return statusOf(context.Background(), os.Stderr, err)
	}
	return bench.ServeChildWith(of, append(served(), machines.Systems(machinePeers())...)...)
}

// statusOf says what went wrong, and gives the exit status.
func statusOf(ctx context.Context, w io.Writer, err error) int {
	var usage *usageError
	say := func(text any, status int) int {
		_, _ = fmt.Fprintf(w, "peers: %v\n", text) // There is nowhere else to say it.
		return status
	}
	switch {
	case err == nil:
		return 0
	case errors.As(err, &usage):
		return say(fmt.Sprintf("%v\nSee \"--help\".", err), statusUsage)
	case ctx.Err() != nil:
		return say("interrupted", statusInterrupted)
	default:
		return say(err, statusFailure)
	}
}

// usageError is a mistake in the command line, rather than a failure.
type usageError struct{ err error }

func (e *usageError) Error() string { return e.err.Error() }
func (e *usageError) Unwrap() error { return e.err }

func newCommand() *cobra.Command {
	var p plan
	var fsync, json string
	var callers []int
	c := &cobra.Command{
		Use:   "peers",
		Short: "Measure Paxon and its peers side by side",
		Long: `Start three members of each system, in one process or each in its own, submit messages at the
leader in a closed loop, and check that all members applied the same sequence with each message once.
The systems take turns. Before each round the limits of the machine are measured: a forced write of
the same bytes, a round trip over loopback TCP, and what three logs get that are written and forced
side by side. Before each point with forces it is measured how many messages a majority of these logs
forces if nothing else is done.

With --messages, each tenth of the load is shown, what the members take on the disk at the end, and, for
systems that can, how long members take to open again after all processes were killed.

A system that has only one of the two modes of --fsync is left out of the other.

Exit status: 0 if every measurement succeeded, however slow; 1 if one failed, and the table says
which; 2 for a mistake in the command line; 130 if interrupted.`,
		Example: `  go run .
  go run . --systems paxon,etcd --fsync on --outstanding 1,64 --repeat 3
  go run . --processes 1
  go run . --systems paxon --fsync on --outstanding 1024 --repeat 1 --messages 10000000
  go run . --size 1024 --outstanding 8192 --fsync on --json results.ndjson`,
		SilenceErrors: true,
		SilenceUsage:  true,
		Args:          noArguments,
		RunE: func(c *cobra.Command, _ []string) error {
			if p.Callers = len(callers) > 0; p.Callers {
				if c.Flags().Changed("outstanding") {
					return &usageError{errors.New("--callers and --outstanding: expected one of them")}
				}
				p.Outstanding = callers
			}
			var err error
			if p.Fsync, err = modes(fsync); err == nil {
				err = p.check()
			}
			if err != nil {
				return &usageError{err}
			}
			return runPlan(c, p, json)
		},
	}
	c.SetFlagErrorFunc(func(_ *cobra.Command, err error) error { return &usageError{err} })
	c.CompletionOptions.DisableDefaultCmd = true
	c.AddCommand(newMachinesCommand(), newMembersCommand(), newLinksCommand())
	f := c.Flags()
	f.StringSliceVar(&p.Systems, "systems", allNames(), "`NAMES` of what to measure")
	f.StringVar(&fsync, "fsync", "both", "whether members force what they promise: on, off or both")
	f.IntSliceVar(&p.Outstanding, "outstanding", []int{1, 64, 1024, 8192},
		"number of messages in flight: a `LIST` of points to measure")
	f.IntSliceVar(&callers, "callers", nil,
		"number of goroutines that each make one blocking call at a time, instead of --outstanding: a `LIST`")
	f.IntVar(&p.Size, "size", 128, fmt.Sprintf("`BYTES` of a message, at least %d", bench.MinSize))
	f.IntVar(&p.Processes, "processes", members, fmt.Sprintf("in how many processes the %d members are, "+
		"1 or %d; the load is in that of the leader", members, members))
	f.DurationVar(&p.Duration, "duration", 3*time.Second, "how long one measurement takes")
	f.DurationVar(&p.WarmUp, "warm-up", time.Second, "how long it runs before that")
	f.Int64Var(&p.Messages, "messages", 0, "measure so `MANY` messages instead of --duration, and "+
		"show each tenth, the disk space and the recovery")
	f.IntVar(&p.Repeat, "repeat", 6, "how often each point is measured")
	f.StringVarP(&p.Dir, "dir", "d", "",
		"where to make the directories of the members (default that of the system)")
	f.StringVar(&p.Profiles, "profiles", "",
		"also write CPU profiles of all processes to `DIR` for each measurement, which makes it a "+
			"little slower")
	f.StringVar(&p.Plots, "plots", "", "also draw pictures into `DIR`, as SVG and PNG")
	f.StringVar(&json, "json", "", "also write a line of JSON for each measurement to `FILE`, which "+
		"is replaced at the end; if interrupted as well, by what was measured until then, if anything")
	return c
}

func noArguments(_ *cobra.Command, args []string) error {
	if len(args) > 0 {
		return &usageError{fmt.Errorf("argument %q: expected none", args[0])}
	}
	return nil
}

// modes are what --fsync says.
func modes(fsync string) ([]bool, error) {
	switch fsync {
	case "on":
		return []bool{true}, nil
	case "off":
		return []bool{false}, nil
	case "both":
		return []bool{true, false}, nil
	}
	return nil, fmt.Errorf("--fsync %q: expected on, off or both", fsync)
}

// Bounds of --messages.
const (
	leastMessages = 10 // One for each tenth.
	maxMessages   = 10_000_000_000
)

// check says which setting cannot be used, nil if all can.
func (p plan) check() error {
	if _, err := chosen(p.Systems); err != nil {
		return err
	}
	if len(p.Outstanding) == 0 {
		return errors.New("--outstanding: none given, expected at least one number")
	}
	for _, n := range p.Outstanding {
		if n < 1 || n > bench.MaxOutstanding {
			return fmt.Errorf("--outstanding %d: expected 1 to %d", n, bench.MaxOutstanding)
		}
	}
	switch {
	case p.Size < bench.MinSize || p.Size > maxSize:
		return fmt.Errorf("--size %d: expected %d to %d bytes", p.Size, bench.MinSize, maxSize)
	case p.Duration <= 0:
		return fmt.Errorf("--duration %v: expected more than 0", p.Duration)
	case p.WarmUp < 0:
		return fmt.Errorf("--warm-up %v: expected 0 or more", p.WarmUp)
	case p.Processes != 1 && p.Processes != members:
		return fmt.Errorf("--processes %d: expected 1 or %d", p.Processes, members)
	case p.Messages != 0 && p.Messages < leastMessages || p.Messages > maxMessages:
		return fmt.Errorf("--messages %d: expected %d to %d", p.Messages, leastMessages, maxMessages)
	case p.Repeat < 1:
		return fmt.Errorf("--repeat %d: expected at least 1", p.Repeat)
	case p.cells() == 0:
		return p.nothing()
	}
	return nil
}

// nothing says why no system can be measured at any point.
func (p plan) nothing() error {
	systems := strings.Join(p.Systems, ",")
	for _, fsync := range p.Fsync {
		if len(p.measured(fsync)) > 0 {
			return fmt.Errorf("--systems %s --outstanding 1: expected at least 2 messages in flight", systems)
		}
	}
	return fmt.Errorf("--systems %s: it writes nothing, expected --fsync off or a system that does", systems)
}

// runPlan measures, and prints the report even if a measurement failed.
func runPlan(c *cobra.Command, p plan, lines string) (err error) {
	for _, dir := range []string{p.Profiles, p.Plots} {
		if dir == "" {
			continue
		}
		if err := os.MkdirAll(dir, 0o700); err != nil {
			return err
		}
	}
	if p.Dir, err = os.MkdirTemp(p.Dir, "paxon-peers-"); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(p.Dir)) }()
	out := io.Discard
	if lines != "" {
		f, err := createLines(lines)
		if err != nil {
			return err
		}
		defer func() { err = errors.Join(err, f.finish()) }()
		out = f
	}
	show, finish := bar(c.ErrOrStderr(), p.cells())
	r, err := p.run(c.Context(), out, show)
	finish()
	if err != nil {
		return err
	}
	if _, err := fmt.Fprint(c.OutOrStdout(), r.text()); err != nil {
		return err
	}
	if p.Plots != "" {
		if err := r.draw(p.Plots); err != nil {
			return err
		}
	}
	return r.failed()
}

// bar shows the progress on a terminal, and nothing elsewhere.
func bar(w io.Writer, all int) (show func(done int, next string), finish func()) {
	file, ok := w.(*os.File)
	if !ok || !term.IsTerminal(int(file.Fd())) {
		return func(int, string) {}, func() {}
	}
	b := progressbar.NewOptions(all, progressbar.OptionSetWriter(w), progressbar.OptionShowCount(),
		progressbar.OptionClearOnFinish())
	show = func(done int, next string) {
		b.Describe(next + strings.Repeat(" ", max(0, barWidth-len(next))))
		_ = b.Set(done) // A bar that cannot be drawn is no reason to stop.
	}
	return show, func() { _ = b.Clear() }
}

// barWidth is how wide the name of a measurement is on the bar.
const barWidth = 32
