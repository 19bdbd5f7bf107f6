//go:build unix

// Hunt looks for rare faults with fresh seeds, for a given time. The script .ci/hunt builds and starts it.
//
// A ground is one kind of check, such as the simulated runs with liars. A ground draws jobs from the seed of
// the hunt. A job is a command line, and a finding is a job that fails. Each finding leaves a folder with the
// command, its output and the files that it wrote.
//
// Exit status: 1 after a finding, or if the machine cannot run a ground that was named. It is 2 for a wrong
// command line, and 130 after Ctrl-C.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"golang.org/x/term"
)

const (
	mostMinutes = 1_000_000
	mostSeed    = 1 << 62 // The seeds of the jobs count up from that of the hunt.
)

func main() {
	signals := []os.Signal{os.Interrupt, syscall.SIGTERM}
	if !signal.Ignored(syscall.SIGHUP) { // It is under nohup.
		signals = append(signals, syscall.SIGHUP)
	}
	ctx, stop := signal.NotifyContext(context.Background(), signals...)
	progress := io.Discard
	if term.IsTerminal(int(os.Stderr.Fd())) {
		progress = os.Stderr
	}
	status, err := run(ctx, os.Args[1:], os.Getenv("SEED"), os.Stdout, progress)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "hunt:", err)
	}
	os.Exit(status)
}

// run hunts in the clone that is the working directory.
func run(ctx context.Context, args []string, seedText string, out, progress io.Writer) (int, error) {
	duration, seed, err := parse(args, seedText)
	if err != nil {
		return 2, err
	}
	clone, err := os.Getwd()
	if err != nil {
		return 1, err
	}
	all, err := grounds(clone, seed)
	if err != nil {
		return 1, err
	}
	chosen, err := choose(all, args[1:])
	if err != nil {
		return 2, err
	}
	h := hunt{
		grounds: chosen, named: len(args) > 1, workers: runtime.GOMAXPROCS(0), duration: duration,
		folder: filepath.Join(clone, fmt.Sprint("hunt-", seed)), out: out, progress: progress,
	}
	h.say("The first seed is %d. To draw the same jobs again: SEED=%[1]d bash .ci/hunt %s\n",
		seed, strings.Join(args, " "))
	switch err := h.run(ctx); {
	case err != nil:
		return 1, err
	case ctx.Err() != nil:
		return 130, errors.New("interrupted")
	}
	return 0, nil
}

// parse reads the minutes and the seed. The clock gives a seed that is not set.
func parse(args []string, seedText string) (time.Duration, uint64, error) {
	if len(args) == 0 {
		return 0, 0, errors.New("no minutes: expected bash .ci/hunt MINUTES [GROUND...]")
	}
	minutes, err := strconv.ParseFloat(args[0], 64)
	if inRange := minutes > 0 && minutes <= mostMinutes; err != nil || !inRange {
		return 0, 0, fmt.Errorf("%q minutes: expected a number above 0 and up to %d, such as 45",
			args[0], mostMinutes)
	}
	seed := uint64(time.Now().Unix()) * 1_000_000 // A ground uses fewer seeds than that in a second.
	if seedText != "" {
		if seed, err = strconv.ParseUint(seedText, 10, 64); err != nil || seed > mostSeed {
			return 0, 0, fmt.Errorf("SEED=%s: expected a whole number up to %d", seedText, uint64(mostSeed))
		}
	}
	return time.Duration(minutes * float64(time.Minute)), seed, nil
}

// choose keeps the grounds that are named, or all if none is.
func choose(all []*ground, names []string) ([]*ground, error) {
	var known []string
	for _, g := range all {
		known = append(known, g.name)
	}
	for _, name := range names {
		if !slices.Contains(known, name) {
			return nil, fmt.Errorf("unknown ground %q: expected one of %s", name, strings.Join(known, ", "))
		}
	}
	return slices.DeleteFunc(all, func(g *ground) bool {
		return len(names) > 0 && !slices.Contains(names, g.name)
	}), nil
}
