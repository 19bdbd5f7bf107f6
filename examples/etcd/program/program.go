package program

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"
	"time"

	"paxon/seasons"
	"paxon/seasons/catalog"
)

const usage = `Serves etcd's v3 API on Paxon. docs/etcd.md is the manual.

  %[1]s --dir DIR [--processes N] [--port PORT] [--variant NAME] [--cluster NAME]   a cluster on this machine
  %[1]s --config FILE   one process

`

// The exit statuses.
const (
	statusFailure = 1
	statusUsage   = 2
)

// Main runs the command line until SIGINT or SIGTERM, and exits. The program knows the built-in seasons and
// those given here, as with command.Main.
func Main(own ...seasons.Season) {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	// A second Ctrl-C kills. SIGTERM does not, because a cluster sends it to its processes after the first.
	context.AfterFunc(ctx, func() { signal.Reset(os.Interrupt) })
	signal.Ignore(syscall.SIGPIPE)
	status := run(ctx, os.Args, own, os.Stdout, os.Stderr)
	stop()
	os.Exit(status) //nolint:revive // The program is this function.
}

func run(ctx context.Context, args []string, own []seasons.Season, stdout, stderr io.Writer) (status int) {
	name := filepath.Base(args[0])
	task, err := parse(name, args[1:], own, stdout)
	if status = statusUsage; err == nil {
		status, err = statusFailure, task(ctx)
	}
	if err == nil || errors.Is(err, flag.ErrHelp) {
		return 0
	}
	say(stderr, "%s: %v", name, err)
	return status
}

// parse returns what a command line asks for. It changes no file.
func parse(
	name string, args []string, own []seasons.Season, stdout io.Writer,
) (task func(context.Context) error, err error) {
	known, err := catalog.New(own...)
	if err != nil {
		return nil, fmt.Errorf("the seasons that main gives to program.Main: %w", err)
	}
	c := cluster{known: known, out: stdout}
	flags := flag.NewFlagSet(name, flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	file := flags.String("config", "", "the `FILE` that describes one process")
	flags.StringVar(&c.dir, "dir", "", "the `DIRECTORY` for the configurations, logs and data of a cluster")
	flags.IntVar(&c.processes, "processes", 3, "the `NUMBER` of processes")
	flags.IntVar(&c.port, "port", 2379, "the first `PORT` for clients; links are 100 higher, operators 200")
	flags.StringVar(&c.variant, "variant", catalog.Default, "the `NAME` of the composition")
	flags.StringVar(&c.name, "cluster", "etcd", "the `NAME` of the cluster")
	switch err := flags.Parse(args); {
	case errors.Is(err, flag.ErrHelp):
		say(stdout, usage+"Flags:", name)
		flags.SetOutput(stdout)
		flags.PrintDefaults()
		return nil, err
	case err != nil:
		return nil, fmt.Errorf("%w: see --help", err)
	case flags.NArg() > 0:
		return nil, fmt.Errorf("argument %q: expected only flags: see --help", flags.Arg(0))
	case *file == "":
		return c.run, c.check()
	case flags.NFlag() > 1:
		return nil, errors.New("--config with another flag: expected all settings in the file")
	}
	config, err := load(*file, known)
	if err == nil {
		err = config.CheckExposure()
	}
	return func(ctx context.Context) error { return Serve(ctx, config, stdout) }, err
}

// say prints a line. A reader that is gone stops nothing, and one that does not read costs 3 s.
func say(w io.Writer, format string, args ...any) {
	said := make(chan struct{})
	go func() {
		defer close(said)
		_, _ = fmt.Fprintf(w, format+"\n", args...)
	}()
	select {
	case <-said:
	case <-time.After(3 * time.Second):
	}
}
