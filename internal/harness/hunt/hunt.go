//go:build unix

package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"syscall"
	"text/tabwriter"
	"time"

	"paxon/internal/tooling/child"
)

// mostFindings closes a ground: more findings are most likely the same faults again.
const mostFindings = 20

// programs says how to get those that the command of a finding names.
const programs = "go build ./cmd/paxon makes paxon, and go test -c ./internal/harness/walk makes walk.test."

// notRun matches what a job says before it fails on a machine that cannot run it.
var notRun = regexp.MustCompile(`not run: it needs .*`)

// job is one command line.
type job struct {
	args  []string
	units int  // How many of its ground's unit it does.
	alone bool // It only computes, and gets one core.
}

// ground is one kind of check.
type ground struct {
	name, unit string
	share      int // Its part of the time, relative to the other grounds.
	// patience bounds a job. A job that takes longer hangs, which is a finding.
	patience time.Duration
	// next draws the next job. The second result is false if the ground has no more.
	next func() (job, bool)

	closed                  bool
	lacks                   string // What notRun has matched.
	running                 int
	passed, units, findings int
	spent                   time.Duration
}

// hunt gives the time to the grounds by their shares.
type hunt struct {
	grounds  []*ground
	named    bool // The user has named the grounds, so one that cannot run is an error.
	workers  int
	duration time.Duration // Only the first job of a ground begins later.
	folder   string        // Of the findings. It exists afterwards only if there is one.
	out      io.Writer
	progress io.Writer

	mu       sync.Mutex
	end      time.Time
	findings int
}

// run does the jobs and prints a table. The error reports findings, or a folder that cannot be written.
func (h *hunt) run(ctx context.Context) error {
	h.end = time.Now().Add(h.duration)
	if err := os.MkdirAll(h.folder, 0o755); err != nil {
		return err
	}
	errs := make([]error, h.workers)
	var workers sync.WaitGroup
	for i := range errs {
		workers.Go(func() {
			for ctx.Err() == nil && errs[i] == nil {
				g, j := h.take()
				if g == nil {
					return
				}
				errs[i] = h.do(ctx, g, j)
			}
		})
	}
	workers.Wait()
	h.printTable()
	if h.findings > 0 {
		return errors.Join(errors.Join(errs...), fmt.Errorf("findings: %d, in %s", h.findings, h.folder))
	}
	_ = os.Remove(h.folder) // It stays if an earlier hunt with this seed left findings.
	err := errors.Join(errs...)
	for _, g := range h.grounds {
		if h.named && g.lacks != "" {
			err = errors.Join(err, fmt.Errorf("the ground %s was %s", g.name, g.lacks))
		}
	}
	return err
}

// take draws a job of the ground that is furthest behind its share. The ground is nil at the end of the hunt.
func (h *hunt) take() (*ground, job) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for {
		left := max(time.Until(h.end), 0)
		open := slices.DeleteFunc(slices.Clone(h.grounds), func(g *ground) bool {
			return g.closed || left == 0 && (g.running > 0 || g.spent > 0)
		})
		if len(open) == 0 {
			return nil, job{}
		}
		g := slices.MinFunc(open, func(a, b *ground) int {
			return cmp.Or(cmp.Compare(a.running*b.share, b.running*a.share),
				cmp.Compare(a.spent/time.Duration(a.share), b.spent/time.Duration(b.share)))
		})
		if j, ok := g.next(); ok {
			g.running++
			_, _ = fmt.Fprintf(h.progress, "\r\x1b[K%v left, %d findings; now: %s",
				left.Round(time.Second), h.findings, g.name)
			return g, j
		}
		g.closed = true
	}
}

// do runs a job in a new folder, which stays if the job fails.
func (h *hunt) do(ctx context.Context, g *ground, j job) error {
	dir, err := os.MkdirTemp(h.folder, g.name+"-")
	if err != nil {
		return err
	}
	begun := time.Now()
	failure := execute(ctx, j, dir, g.patience)
	command := strings.Join(j.args, " ")
	var output []byte
	if failure != nil {
		output, _ = os.ReadFile(filepath.Join(dir, "output.txt")) // Without it, the job is a finding.
	}

	h.mu.Lock()
	defer h.mu.Unlock()
	g.running--
	g.spent += time.Since(begun)
	switch {
	case failure == nil:
		g.passed++
		g.units += j.units
	case ctx.Err() != nil:
		h.say("Interrupted, without a result: %s\n", command)
	case notRun.Match(output):
		g.closed, g.lacks = true, string(notRun.Find(output))
	default:
		h.findings++
		g.findings++
		h.say("Finding in %s: %s: %v\n", dir, command, failure)
		if g.findings == mostFindings {
			g.closed = true
			h.say("The ground %s is closed after %d findings.\n", g.name, mostFindings)
		}
		text := fmt.Sprintf("%s\n# %v\n# %s\n", command, failure, programs)
		return os.WriteFile(filepath.Join(dir, "command.txt"), []byte(text), 0o644)
	}
	return os.RemoveAll(dir)
}

// execute runs a job in dir, and leaves no process and no temporary file behind.
func execute(ctx context.Context, j job, dir string, patience time.Duration) (err error) {
	output, err := os.Create(filepath.Join(dir, "output.txt"))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, output.Close()) }()
	tmp, err := os.MkdirTemp("", "hunt") // Its path is short, for Unix sockets.
	if err != nil {
		return err
	}
	defer os.RemoveAll(tmp) //nolint:errcheck // The job has its result already.

	patient, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	c := child.Command(patient, dir, j.args[0], j.args[1:]...)
	c.Stdout, c.Stderr, c.Env = output, output, append(os.Environ(), "TMPDIR="+tmp)
	if j.alone {
		c.Env = append(c.Env, "GOMAXPROCS=1")
	}
	kill := c.Cancel
	c.WaitDelay = 5 * time.Second
	c.Cancel = func() error {
		if ctx.Err() != nil {
			return syscall.Kill(-c.Process.Pid, syscall.SIGINT) // The job removes its shared memory.
		}
		return syscall.Kill(-c.Process.Pid, syscall.SIGQUIT) // The job prints its goroutines.
	}
	if err = c.Start(); err == nil {
		err = c.Wait()
		_ = kill() // It fails if the job has left no process.
	}
	if err != nil && ctx.Err() == nil && patient.Err() != nil {
		return fmt.Errorf("no end after %v", patience)
	}
	return err
}

// say prints in place of the line of progress.
func (h *hunt) say(format string, args ...any) {
	_, _ = io.WriteString(h.progress, "\r\x1b[K")
	_, _ = fmt.Fprintf(h.out, format, args...) // The folders and the exit status tell the result, too.
}

func (h *hunt) printTable() {
	var text strings.Builder
	columns := tabwriter.NewWriter(&text, 0, 0, 2, ' ', 0)
	_, _ = fmt.Fprintln(columns, "ground\ttime\tfindings\tjobs passed\twith") // A Builder never fails.
	for _, g := range h.grounds {
		_, _ = fmt.Fprintf(columns, "%s\t%v\t%d\t%d\t%s\n", g.name, g.spent.Round(time.Second),
			g.findings, g.passed, cmp.Or(g.lacks, fmt.Sprint(g.units, " ", g.unit)))
	}
	_ = columns.Flush()
	h.say("\n%s", &text)
}
