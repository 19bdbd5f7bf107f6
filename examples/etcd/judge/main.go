package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"paxon/node"
	"paxon/process"
	"paxon/seasons/catalog"
)

const usage = `Gives the verdict of etcd's robustness checker on a variant. docs/etcd-judges.md is the manual.

  judge [--variant NAME] [--program FILE] [FLAGS]

The exit status is 0 for passed, 1 for failed, 2 for a wrong command line, and 3 for undecided.

Flags:`

// options are the command line.
type options struct {
	variant, program, dir         string
	processes, repeat             int
	traffic, faults               []string
	seed                          uint64
	staleReads                    bool
	outage, requestTime, patience time.Duration
}

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	context.AfterFunc(ctx, stop) // A second signal kills.
	os.Exit(run(ctx, os.Args[1:], os.Stdout, os.Stderr))
}

func run(ctx context.Context, args []string, stdout, stderr io.Writer) (status int) {
	if isProcess(args) {
		if err := serve(ctx, args, stdout); err != nil {
			say(stderr, "%v", err)
			return 1
		}
		return 0
	}
	o, err := parse(args, stdout)
	if err == nil {
		o.dir, err = emptyFolder(o.dir)
	}
	if errors.Is(err, flag.ErrHelp) {
		return 0
	} else if err != nil {
		say(stderr, "judge: %v", err)
		return 2
	}
	subject := o.variant
	if o.staleReads {
		subject += " with stale reads"
	}
	say(stdout, "%s, %d processes, seed %d", subject, o.processes, o.seed)
	worst := passed
	for _, name := range o.traffic {
		if ctx.Err() != nil {
			worst = max(worst, undecided)
			break
		}
		v := try(ctx, o, name)
		say(stdout, "\n%v", v)
		worst = max(worst, v.outcome())
		o.seed++
	}
	say(stdout, "\n%v: %s; the report is in %s", worst, subject, o.dir)
	return worst.status()
}

func parse(args []string, stdout io.Writer) (o options, err error) {
	flags := flag.NewFlagSet("judge", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	flags.StringVar(&o.variant, "variant", catalog.Default, "the `NAME` of the composition, or broken/NAME")
	flags.StringVar(&o.program, "program", "", "a `FILE` to run that calls program.Main with its own seasons")
	flags.StringVar(&o.dir, "dir", "", "an empty `DIRECTORY` for the report (default: a temporary one)")
	flags.IntVar(&o.processes, "processes", 3, "the `NUMBER` of processes")
	flags.IntVar(&o.repeat, "repeat", 1, "the `NUMBER` of times that a trial makes each fault")
	traffic := flags.String("traffic", strings.Join(trafficNames(), ","), "a `LIST` with one trial for each")
	faults := flags.String("faults", strings.Join(faultNames(), ","), "a `LIST` of the kinds of fault")
	flags.Uint64Var(&o.seed, "seed", 0, "the `NUMBER` that chooses the faults (default: a random one)")
	flags.BoolVar(&o.staleReads, "stale-reads", false, "the control: each process reads only its own state")
	flags.DurationVar(&o.outage, "outage", time.Second, "the `TIME` that a process is down or cut off")
	flags.DurationVar(&o.requestTime, "timeout", 200*time.Millisecond, "the `TIME` that a client waits")
	flags.DurationVar(&o.patience, "patience", time.Minute, "the longest `TIME` for a recovery or the check")
	switch err := flags.Parse(args); {
	case errors.Is(err, flag.ErrHelp):
		say(stdout, usage)
		flags.SetOutput(stdout)
		flags.PrintDefaults()
		return o, err
	case err != nil:
		return o, fmt.Errorf("%w: see --help", err)
	case flags.NArg() > 0:
		return o, fmt.Errorf("argument %q: expected only flags: see --help", flags.Arg(0))
	}
	if o.seed == 0 {
		o.seed = 1 + rand.Uint64N(1e6)
	}
	if o.traffic, err = choose("--traffic", *traffic, trafficNames()); err != nil {
		return o, err
	}
	if o.faults, err = choose("--faults", *faults, faultNames()); err != nil {
		return o, err
	}
	if o.processes < fewestToSplit && len(o.faults) > 1 {
		o.faults = slices.DeleteFunc(o.faults, func(kind string) bool { return kind == "split" })
	}
	return o, o.check()
}

func (o options) check() error {
	switch {
	case o.processes < 2 || o.processes > node.MaxProcesses:
		return fmt.Errorf("--processes %d: expected 2 to %d", o.processes, node.MaxProcesses)
	case o.processes == 2 && slices.Contains(o.faults, "replace"):
		return errors.New("--processes 2 with replace: expected 3 or more, or --faults without replace")
	case o.repeat < 1 || o.repeat > mostRepeats:
		return fmt.Errorf("--repeat %d: expected 1 to %d: use more seeds instead", o.repeat, mostRepeats)
	case min(o.outage, o.requestTime, o.patience) <= 0:
		return errors.New("a time of 0 or less: expected more for --outage, --timeout and --patience")
	case o.program != "" && o.staleReads:
		return errors.New("--stale-reads with --program: expected only one of them")
	case o.program != "":
		if _, err := exec.LookPath(o.program); err != nil {
			return fmt.Errorf("--program: %w: expected the absolute path of a built program", err)
		}
		return nil
	}
	v, err := variantOf(o.variant)
	if err != nil {
		return fmt.Errorf("--variant: %w: a season of your own needs --program", err)
	}
	if err := v.Check(o.processes); err != nil {
		return fmt.Errorf("--processes: %w", err)
	}
	for i := range o.processes {
		if p := process.ID(i + 1); !v.Roles.Keeps(p) {
			return fmt.Errorf("--variant %s: %v keeps no history: expected that all serve clients", v.Name, p)
		}
	}
	return nil
}

// choose splits a list, which may have each known word once.
func choose(name, list string, known []string) ([]string, error) {
	words := strings.Split(list, ",")
	for i, word := range words {
		if !slices.Contains(known, word) || slices.Contains(words[:i], word) {
			all := strings.Join(known, ",")
			return nil, fmt.Errorf("%s %q: expected some of %s, each once", name, list, all)
		}
	}
	return words, nil
}

// emptyFolder makes a folder, and returns its absolute path.
func emptyFolder(dir string) (string, error) {
	if dir == "" {
		return os.MkdirTemp("", "judge-")
	}
	if files, _ := os.ReadDir(dir); len(files) > 0 {
		return "", fmt.Errorf("--dir %s has files: expected an empty or a new directory", dir)
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return "", fmt.Errorf("--dir: %w", err)
	}
	return filepath.Abs(dir)
}

// say prints a line. A reader that is gone stops nothing.
func say(w io.Writer, format string, args ...any) { _, _ = fmt.Fprintf(w, format+"\n", args...) }
