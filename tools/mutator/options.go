package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"maps"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"
)

const usage = `usage: bash tools/mutate [options] [package ...]

A package is a folder such as tob or seasons/fall. The default is every package of tools/mutator/scores.md.
A package keeps --sample, --seed, --budget, --with and --skip from its last run, unless they are given.

`

// options is the command line.
type options struct {
	root     string
	packages []string
	workers  int
	patience time.Duration
	since    string
	only     *regexp.Regexp
	again    bool
	table    bool
	plan     plan
	given    map[string]bool // By the names of the flags.
}

// parse reads the command line. It returns flag.ErrHelp after it has printed the usage.
func parse(args []string, out io.Writer) (options, error) {
	var o options
	f := flag.NewFlagSet("mutate", flag.ContinueOnError)
	f.SetOutput(io.Discard)
	f.IntVar(&o.plan.Sample, "sample", 0, "try `N` mutants of each package; 0 is all")
	f.Uint64Var(&o.plan.Seed, "seed", 0, "draw the sample by seed `N`")
	f.Float64Var(&o.plan.Budget, "budget", 0, "give a mutant `SECONDS` of each package's tests; 0 is all")
	with := f.String("with", "", "run the tests of these `PACKAGES` after a package's own")
	f.StringVar(&o.plan.Skip, "skip", "", "leave out the tests that match `REGEXP`")
	f.BoolVar(&o.again, "again", false, "try the recorded survivors, and correct the score")
	only := f.String("only", "", "try the mutants whose names match `REGEXP`; only --again records them")
	f.StringVar(&o.since, "since", "", "try the lines that changed since `COMMIT`; only --again records them")
	f.BoolVar(&o.table, "table", false, "write the table from the recorded scores, and try nothing")
	f.IntVar(&o.workers, "workers", 1, "try `N` mutants at a time")
	f.DurationVar(&o.patience, "patience", 10*time.Second, "give a test this long, plus 10 usual times")
	f.StringVar(&o.root, "root", ".", "the `FOLDER` of the module")
	err := f.Parse(args)
	for ; err == nil && f.NArg() > 0; err = f.Parse(f.Args()[1:]) { // Options may follow a package.
		o.packages = append(o.packages, path.Clean(f.Arg(0)))
	}
	if errors.Is(err, flag.ErrHelp) {
		_, _ = fmt.Fprint(out, usage)
		f.SetOutput(out)
		f.PrintDefaults()
	}
	if err != nil {
		return o, err
	}
	o.given = map[string]bool{}
	f.Visit(func(given *flag.Flag) { o.given[given.Name] = true })
	o.plan.With = strings.FieldsFunc(*with, func(r rune) bool { return r == ',' })
	if o.only, err = regexp.Compile(*only); err != nil {
		return o, fmt.Errorf("--only: %w", err)
	}
	return o, o.check()
}

func (o options) check() error {
	if _, err := regexp.Compile(o.plan.Skip); err != nil {
		return fmt.Errorf("--skip: %w", err)
	}
	switch {
	case o.workers < 1:
		return fmt.Errorf("--workers %d: expected at least 1", o.workers)
	case o.plan.Sample < 0:
		return fmt.Errorf("--sample %d: expected at least 0", o.plan.Sample)
	case !(o.plan.Budget >= 0 && o.plan.Budget < 1e6):
		return fmt.Errorf("--budget %g: expected seconds from 0 to a million", o.plan.Budget)
	case o.patience < 0:
		return fmt.Errorf("--patience %v: expected at least 0s", o.patience)
	case strings.HasPrefix(o.since, "-"):
		return fmt.Errorf("--since %s: expected a commit", o.since)
	case o.again && (o.given["sample"] || o.given["seed"]):
		return fmt.Errorf("--again takes the sample of %s: leave out --sample and --seed", scoresFile)
	}
	for _, dir := range slices.Concat(o.packages, o.plan.With) {
		files, _ := filepath.Glob(filepath.Join(o.root, dir, "*.go"))
		if len(files) == 0 || !filepath.IsLocal(dir) {
			return fmt.Errorf("%s is no package of this module: expected one such as seasons/fall", dir)
		}
	}
	return nil
}

// chosen returns the packages of the command line, or else those that have a score.
func (o options) chosen(scores map[string]score) ([]string, error) {
	if len(o.packages) == 0 {
		o.packages = slices.Sorted(maps.Keys(scores))
	}
	if len(o.packages) == 0 {
		return nil, fmt.Errorf("%s has no scores: name a package", scoresFile)
	}
	for _, dir := range o.packages {
		if _, ok := scores[dir]; o.again && !ok {
			return nil, fmt.Errorf("--again: %s has no score: run it without --again first", dir)
		}
	}
	return o.packages, nil
}

// partial reports whether a run leaves out mutants of the plan.
func (o options) partial() bool { return o.since != "" || o.given["only"] }

// amend returns a recorded plan with the fields that the command line gives.
func (o options) amend(p plan) plan {
	if o.given["sample"] || o.partial() && !o.again {
		p.Sample = o.plan.Sample
	}
	if o.given["seed"] {
		p.Seed = o.plan.Seed
	}
	if o.given["budget"] {
		p.Budget = o.plan.Budget
	}
	if o.given["with"] {
		p.With = o.plan.With
	}
	if o.given["skip"] {
		p.Skip = o.plan.Skip
	}
	return p
}
