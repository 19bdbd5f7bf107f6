package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// verdict is what a run of tests says about a mutant.
type verdict string

const (
	killed    verdict = "killed"
	timedOut  verdict = "timed out"
	lived     verdict = "lived"
	unreached verdict = "unreached"
)

// memoryKiB bounds the data of a test process.
const memoryKiB = 4 << 20

// program is the test binary of one package, with all mutants in it.
type program struct {
	dir  string // The package's folder, from the root of the module.
	path string
}

// test is a top-level test, an example or a fuzz target, as it ran without a mutant.
type test struct {
	program
	name      string
	wall, cpu time.Duration
	reached   []byte // The byte at a mutant's id is 1 if the test reaches the mutant.
}

func (t test) reaches(m mutant) bool { return m.id < len(t.reached) && t.reached[m.id] == 1 }

// compile builds the tests of the package dir with an overlay, and lists those that skip does not match.
func compile(ctx context.Context, root, dir, overlay string, skip *regexp.Regexp) ([]test, error) {
	p := program{dir, filepath.Join(filepath.Dir(overlay), strings.ReplaceAll(dir, "/", "-")+".test")}
	_, err := output(ctx, root, "go", "test", "-c", "-vet=off", "-overlay", overlay, "-o", p.path, "./"+dir)
	if err != nil {
		return nil, err
	}
	if _, err := os.Stat(p.path); err != nil {
		return nil, fmt.Errorf("%s has no tests: %w", dir, err)
	}
	names, err := output(ctx, filepath.Join(root, dir), p.path, "-test.list", "^(Test|Example|Fuzz)")
	var tests []test
	for name := range strings.FieldsSeq(names) {
		if skip == nil || !skip.MatchString(name) {
			tests = append(tests, test{program: p, name: name})
		}
	}
	return tests, err
}

// worker runs one test process at a time, in its own copy of the module.
type worker struct {
	root     string
	patience time.Duration // The time that a blocked process gets on top of a multiple of its usual time.
}

// measure runs a test without a mutant, and notes its times and the mutants that it reaches.
func (w worker) measure(ctx context.Context, t *test) (verdict, error) {
	log := w.root + ".reached"
	if err := os.WriteFile(log, nil, 0o600); err != nil {
		return "", err
	}
	const ample = 10 * time.Minute
	start := time.Now()
	v, cpu, err := w.run(ctx, []test{*t}, "MUTANTS_REACHED="+log, ample, ample)
	if err != nil || v != lived {
		return v, err
	}
	t.wall, t.cpu = time.Since(start), cpu
	t.reached, err = os.ReadFile(log)
	return v, err
}

// try runs the tests that reach a mutant until one fails. The tests come quickest first.
// A budget other than 0 bounds the sum of their usual times in each package.
func (w worker) try(ctx context.Context, m mutant, tests []test, budget time.Duration) (verdict, error) {
	tests = slices.DeleteFunc(slices.Clone(tests), func(t test) bool { return !t.reaches(m) })
	if len(tests) == 0 {
		return unreached, nil
	}
	for _, batch := range batches(tests, budget) {
		var wall, cpu time.Duration
		for _, t := range batch {
			wall, cpu = wall+t.wall, cpu+t.cpu
		}
		// The limit of processor time ends a loop early, and does not depend on the machine's load.
		v, _, err := w.run(ctx, batch, "MUTANT="+strconv.Itoa(m.id), w.patience+10*wall, time.Second+4*cpu)
		if err != nil || v != lived {
			return v, err
		}
	}
	return lived, nil
}

// batches groups tests into processes. A process runs its tests in the order of the source, so a batch is
// at most as long as the batches of its program before it, or has one test.
// The budget applies to each program. The first test of a program is within every budget.
func batches(tests []test, budget time.Duration) [][]test {
	var all [][]test
	var before, sum time.Duration
	for i, t := range tests {
		switch {
		case i == 0 || t.program != tests[i-1].program:
			all, before, sum = append(all, nil), 0, 0
		case budget > 0 && sum+t.wall > budget:
			continue
		case sum+t.wall > 2*before:
			all, before = append(all, nil), sum
		}
		all[len(all)-1] = append(all[len(all)-1], t)
		sum += t.wall
	}
	return all
}

// quickestFirst sorts the tests of each package by their times. The packages come in the order of dirs.
func quickestFirst(tests []test, dirs []string) {
	slices.SortFunc(tests, func(a, b test) int {
		return cmp.Or(slices.Index(dirs, a.dir)-slices.Index(dirs, b.dir), cmp.Compare(a.wall, b.wall))
	})
}

// run starts one process for tests of one program, with one more variable in its environment.
// It returns the verdict and the processor time.
func (w worker) run(
	ctx context.Context, tests []test, variable string, wall, cpu time.Duration,
) (verdict, time.Duration, error) {
	dir := filepath.Join(w.root, tests[0].dir)
	before, err := filepath.Glob(filepath.Join(dir, "*"))
	if err != nil {
		return "", 0, err
	}
	temp, err := os.MkdirTemp("", "m") // The path of a Unix socket must be short.
	if err != nil {
		return "", 0, err
	}
	defer sweep(dir, before, temp)

	var names []string
	for _, t := range tests {
		names = append(names, t.name)
	}
	limited, cancel := context.WithTimeout(ctx, wall)
	defer cancel()
	limits := fmt.Sprintf(`ulimit -c 0; ulimit -d %d; ulimit -t %d; exec "$@"`, memoryKiB, cpu/time.Second+1)
	cmd := command(limited, dir, "sh", "-c", limits, "sh", tests[0].path,
		"-test.failfast", "-test.paniconexit0", "-test.run", "^("+strings.Join(names, "|")+")$")
	cmd.Env = append(cmd.Environ(), variable, "TMPDIR="+temp)
	err = cmd.Run()
	switch {
	case ctx.Err() != nil:
		return "", 0, ctx.Err()
	case err != nil && limited.Err() != nil:
		return timedOut, 0, nil
	case cmd.ProcessState == nil:
		return "", 0, err
	case err == nil:
		return lived, cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime(), nil
	case cmd.ProcessState.Exited():
		return killed, 0, nil
	}
	return timedOut, 0, nil // The limit of processor time ends the process by a signal.
}

// sweep removes what a test process left behind, so that the next mutant does not meet it.
func sweep(dir string, before []string, temp string) {
	after, _ := filepath.Glob(filepath.Join(dir, "*"))
	for _, name := range append(after, temp) {
		if !slices.Contains(before, name) {
			_ = os.RemoveAll(name)
		}
	}
}

// command returns a command whose children end with it when ctx is done.
func command(ctx context.Context, dir, name string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Dir = dir
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
	return cmd
}

// output runs a command and returns what it prints.
func output(ctx context.Context, dir, name string, args ...string) (string, error) {
	out, err := command(ctx, dir, name, args...).Output()
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		err = fmt.Errorf("%s %s: %w\n%s", name, strings.Join(args, " "), err, exit.Stderr)
	}
	return string(out), err
}
