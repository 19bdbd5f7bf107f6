package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
)

// laboratory has the throw-away copies of the module. Edits of the checkout do not disturb a run.
type laboratory struct {
	dir     string
	workers []worker // The first copy also serves the compiler.
	mu      sync.Mutex
	out     io.Writer // Guarded by mu.
}

// furnish gives each worker a copy of the files that git tracks or would track.
func (l *laboratory) furnish(ctx context.Context, o options) error {
	names, err := output(ctx, o.root, "git", "ls-files", "-z", "--cached", "--others", "--exclude-standard")
	if err != nil {
		return err
	}
	for i := range o.workers {
		l.workers = append(l.workers, worker{filepath.Join(l.dir, strconv.Itoa(i)), o.patience})
	}
	for name := range strings.SplitSeq(names, "\x00") {
		info, err := os.Stat(filepath.Join(o.root, name))
		if err != nil || !info.Mode().IsRegular() {
			continue // Git also lists a deleted file.
		}
		text, err := os.ReadFile(filepath.Join(o.root, name))
		if err != nil {
			return err
		}
		for _, w := range l.workers {
			to := filepath.Join(w.root, name)
			if err := os.MkdirAll(filepath.Dir(to), 0o700); err != nil {
				return err
			}
			if err := os.WriteFile(to, text, info.Mode()); err != nil {
				return err
			}
		}
	}
	return nil
}

func (l *laboratory) printf(format string, args ...any) {
	l.mu.Lock()
	defer l.mu.Unlock()
	_, _ = fmt.Fprintf(l.out, format, args...)
}

// each shares the numbers from 0 to n-1 among the workers, until the first error.
func (l *laboratory) each(ctx context.Context, n int, do func(context.Context, worker, int) error) error {
	numbers := make(chan int, n)
	for i := range n {
		numbers <- i
	}
	close(numbers)
	group, ctx := errgroup.WithContext(ctx)
	for _, w := range l.workers {
		group.Go(func() error {
			for i := range numbers {
				if err := do(ctx, w, i); err != nil {
					return err
				}
			}
			return nil
		})
	}
	return group.Wait()
}

// prepare compiles and measures the tests that judge the mutants of the package dir.
func (l *laboratory) prepare(ctx context.Context, s *source, dir string, p plan) ([]test, error) {
	build, err := os.MkdirTemp(l.dir, "build")
	if err != nil {
		return nil, err
	}
	overlay, err := s.overlay(build)
	if err != nil {
		return nil, err
	}
	var skip *regexp.Regexp
	if p.Skip != "" {
		if skip, err = regexp.Compile(p.Skip); err != nil {
			return nil, err
		}
	}
	var tests []test
	dirs := append([]string{dir}, p.With...)
	for _, from := range dirs {
		listed, err := compile(ctx, l.workers[0].root, from, overlay, skip)
		if err != nil {
			return nil, err
		}
		tests = append(tests, listed...)
	}
	err = l.each(ctx, len(tests), func(ctx context.Context, w worker, i int) error {
		v, err := w.measure(ctx, &tests[i])
		if err == nil && v != lived {
			l.printf("left out   %s of %s: it fails without a mutant\n", tests[i].name, tests[i].dir)
		}
		return err
	})
	quickestFirst(tests, dirs)
	return slices.DeleteFunc(tests, func(t test) bool { return t.reached == nil }), err
}

// judge returns the verdict of each mutant, and prints the mutants that no test kills.
func (l *laboratory) judge(
	ctx context.Context, s *source, dir string, p plan, mutants []mutant,
) ([]verdict, error) {
	if len(mutants) == 0 {
		return nil, nil
	}
	tests, err := l.prepare(ctx, s, dir, p)
	if err != nil {
		return nil, err
	}
	var wall, cpu time.Duration
	for _, t := range tests {
		wall, cpu = wall+t.wall, cpu+t.cpu
	}
	l.printf("== %s: %d mutants; %d tests take %.1f s, and %.1f s of processor time\n",
		dir, len(mutants), len(tests), wall.Seconds(), cpu.Seconds())
	verdicts := make([]verdict, len(mutants))
	return verdicts, l.each(ctx, len(mutants), func(ctx context.Context, w worker, i int) (err error) {
		verdicts[i], err = w.try(ctx, mutants[i], tests, time.Duration(p.Budget*float64(time.Second)))
		if err == nil && verdicts[i] != killed {
			l.printf("%-10s %s\n", verdicts[i], mutants[i])
		}
		return err
	})
}
