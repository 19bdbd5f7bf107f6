// Command releaser makes a release of a clone of Paxon. The script tools/release starts it.
//
// The module of a clone is called paxon, a path that only replace directives and workspaces can give a
// meaning. A release has a path that go get finds, and so is a tree of its own, made from a commit.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"strings"
	"syscall"
)

// Exit statuses.
const (
	statusFailure     = 1
	statusUsage       = 2
	statusInterrupted = 130
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	os.Exit(run(ctx, os.Args[1:], os.Stdout, os.Stderr)) //nolint:gocritic // Nothing is left to stop.
}

// run makes a release and gives the exit status.
func run(ctx context.Context, args []string, out, problems io.Writer) int {
	order, err := parse(args, problems)
	if err == nil && order.onlyNotices {
		err = order.printNotices(ctx, out)
	} else if err == nil {
		if err = order.check(ctx); err == nil {
			err = order.make(ctx, out)
		}
	}
	var mistake *mistakeError
	switch {
	case err == nil, errors.Is(err, flag.ErrHelp):
		return 0
	case ctx.Err() != nil:
		say(problems, "release: interrupted\n")
		return statusInterrupted
	case errors.As(err, &mistake):
		say(problems, "release: %v\n", err)
		return statusUsage
	default:
		say(problems, "release: %v\n", err)
		return statusFailure
	}
}

// parse reads a command line.
func parse(args []string, problems io.Writer) (order, error) {
	var o order
	f := flag.NewFlagSet("release", flag.ContinueOnError)
	f.SetOutput(problems)
	f.Usage = func() {
		say(problems, "Usage: bash tools/release [flags] MODULE VERSION OUT\n"+
			"  MODULE   the path that others import, such as example.com/you/paxon\n"+
			"  VERSION  a semantic version, such as v0.1.0\n"+
			"  OUT      the directory that gets the release\n")
		f.PrintDefaults()
	}
	f.StringVar(&o.source, "source", ".", "the clone of Paxon that is released")
	platforms := f.String("platforms", "linux/amd64,linux/arm64,darwin/arm64", "what to build programs for")
	f.BoolVar(&o.onlyNotices, "notices", false, "only print the licences of what the programs link")
	if err := f.Parse(args); err != nil {
		if errors.Is(err, flag.ErrHelp) {
			return o, err
		}
		return o, &mistakeError{err.Error()}
	}
	o.platforms = strings.Split(*platforms, ",")
	for _, p := range o.platforms {
		if system, architecture, ok := strings.Cut(p, "/"); !ok || system == "" || architecture == "" {
			return o, mistake("platform %q: expected a system and an architecture, such as linux/amd64", p)
		}
	}
	if o.onlyNotices && f.NArg() > 0 {
		return o, mistake("%d arguments, expected none with --notices", f.NArg())
	}
	if !o.onlyNotices && f.NArg() != 3 {
		return o, mistake("%d arguments, expected three: MODULE VERSION OUT", f.NArg())
	}
	o.module, o.version, o.out = f.Arg(0), f.Arg(1), f.Arg(2)
	return o, nil
}

// say prints for a person. That a terminal is gone is no reason to stop.
func say(to io.Writer, form string, values ...any) { _, _ = fmt.Fprintf(to, form, values...) }

// mistakeError is a mistake in what was asked for.
type mistakeError struct{ text string }

func (e *mistakeError) Error() string { return e.text }

func mistake(form string, values ...any) error { return &mistakeError{fmt.Sprintf(form, values...)} }
