// Command mutator counts the small faults in a package that the package's tests notice.
// The script tools/mutate starts it, and docs/mutation.md is its manual.
//
// The method is that of mutant schemata. One test binary holds all mutants of a package, and the variable
// MUTANT switches one of them on. One run of each test without a mutant records the mutants that the test
// reaches. Each mutant then meets only those tests, quickest first.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"slices"
	"syscall"
	"time"
)

// The exit codes. Survivors are no failure.
const (
	exitFailed      = 1
	exitUsage       = 2
	exitInterrupted = 130
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	code := run(ctx, os.Args[1:], os.Stdout, os.Stderr)
	stop()
	os.Exit(code)
}

func run(ctx context.Context, args []string, out, errs io.Writer) int {
	fail := func(code int, err error) int {
		_, _ = fmt.Fprintln(errs, "mutate:", err)
		return code
	}
	o, err := parse(args, out)
	if errors.Is(err, flag.ErrHelp) {
		return 0
	}
	if err != nil {
		return fail(exitUsage, err)
	}
	scores, err := readScores(o.root)
	if err != nil {
		return fail(exitFailed, err)
	}
	if o.packages, err = o.chosen(scores); err != nil {
		return fail(exitUsage, err)
	}
	if o.since != "" {
		if _, err := output(ctx, o.root, "git", "cat-file", "-e", o.since+"^{commit}"); err != nil {
			return fail(exitUsage, fmt.Errorf("--since %s: expected a commit of this repository", o.since))
		}
	}
	if o.table {
		err = record(o.root, nil)
	} else {
		err = mutate(ctx, o, scores, out)
	}
	switch {
	case err == nil:
		return 0
	case ctx.Err() != nil:
		return fail(exitInterrupted, errors.New("interrupted: the unfinished package keeps its old score"))
	}
	return fail(exitFailed, err)
}

// mutate scores the packages one after the other, and records each score at once.
func mutate(ctx context.Context, o options, scores map[string]score, out io.Writer) error {
	manual, err := page(o.root, scores)
	if err != nil {
		return err
	}
	l := &laboratory{out: out}
	if l.dir, err = os.MkdirTemp("", "mutate"); err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(l.dir) }()
	if err := l.furnish(ctx, o); err != nil {
		return err
	}
	fresh := map[string]score{}
	for _, dir := range o.packages {
		start := time.Now()
		if fresh[dir], err = l.score(ctx, o, dir, scores[dir]); err != nil {
			return err
		}
		l.printf("== %s: done in %.0f s; not viable: %d\n",
			dir, time.Since(start).Seconds(), fresh[dir].NotViable)
		if o.again || !o.partial() {
			if err := record(o.root, map[string]score{dir: fresh[dir]}); err != nil {
				return err
			}
		}
	}
	l.printf("\n%s", table(fresh, manual))
	return nil
}

// score tries the mutants of the package dir that the options choose.
func (l *laboratory) score(ctx context.Context, o options, dir string, last score) (score, error) {
	s, err := load(ctx, l.workers[0].root, dir)
	if err != nil {
		return score{}, err
	}
	mutants := slices.DeleteFunc(slices.Clone(s.mutants), func(m mutant) bool {
		return !o.only.MatchString(m.name) || o.again && last.Survivors[m.name] == ""
	})
	if o.since != "" {
		if mutants, err = since(ctx, o.root, o.since, mutants); err != nil {
			return score{}, err
		}
	}
	result := last
	if !o.again {
		result = score{Mutants: len(s.mutants), NotViable: s.notViable}
		mutants = sample(mutants, o.amend(last.plan).Sample, o.amend(last.plan).Seed)
	}
	result.plan = o.amend(last.plan)
	verdicts, err := l.judge(ctx, s, dir, result.plan, mutants)
	if err != nil {
		return score{}, err
	}
	for i, v := range verdicts {
		result.add(mutants[i], v)
	}
	return result, nil
}
