package labcmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"sync"

	"golang.org/x/sync/errgroup"

	"paxon/command/internal/cli"
	"paxon/command/internal/labcmd/project"
	"paxon/sim/tell"
	"paxon/teach"
	"paxon/teach/labs"
	"paxon/teach/labs/judge"
	"paxon/teach/page"
)

// Check is the options of paxon lab check.
type Check struct {
	Limits
	Runs
	Dir, Out, Words, Key         string
	Hint, Open, Watch, NoBrowser bool
	Port                         int
	Isolated                     bool // As in Grade. A Key needs it, because only a teacher has one.
}

// checking is a run of paxon lab check.
type checking struct {
	Check
	lab        labs.Lab
	module     files
	out, notes io.Writer
	words      tell.Words
	engine     page.Engine // The last one that was built.

	mutex sync.Mutex // For the hints, and for their file.
	hints []string   // Of the last verdict.
}

func (o Check) serves() bool { return o.Open || o.Watch }
func (o Check) paged() bool  { return o.serves() || o.Out != "" }

func (o Check) check() error {
	switch info, err := os.Stat(o.Dir); {
	case err != nil || !info.IsDir():
		return cli.Usagef("%s is no folder: expected one of paxon lab start", o.Dir)
	case o.Port < 0 || o.Port > 65535:
		return cli.Usagef("--port %d: expected 1 to 65535, or 0 for any free one", o.Port)
	case !o.serves() && (o.Port != 0 || o.NoBrowser):
		return cli.Usagef("--port or --no-browser without a page: expected --open or --watch as well")
	}
	if err := page.CheckFolder(o.Out); o.Out != "" && err != nil {
		return cli.Usagef("--out: %v", err)
	}
	return o.Limits.check()
}

// Run judges the work in a folder. If it serves the page, it returns nil when the context ends.
func (o Check) Run(ctx context.Context, out, notes io.Writer) error {
	if err := o.check(); err != nil {
		return err
	}
	words, err := tell.ParseWords(o.Words)
	if err != nil {
		return cli.Usagef("--%v", err)
	}
	c := &checking{Check: o, out: out, notes: notes, words: words}
	s, err := readSubmission(o.Dir)
	if err == nil {
		c.lab, err = s.lab()
	}
	if err != nil {
		return &cli.UsageError{Err: err}
	}
	if err := o.Runs.check(c.lab.IsProject()); err != nil {
		return err
	}
	if c.lab.IsProject() && words != tell.Lamport {
		return cli.Usagef("--words %s for the lab log: expected it only for a numbered lab", o.Words)
	}
	if o.Key != "" && (o.Seed != 0 || c.lab.Link != "") {
		return cli.Usagef("--key with --seed, or for lab 6: expected it only where it can choose the seeds")
	} else if o.Key != "" {
		if err := checkIsolated(c.lab, o.Isolated); err != nil {
			return err
		}
		c.Seed = seedOf(c.lab, o.Key)
	}
	if c.module, err = moduleOf(ctx, c.lab); err != nil {
		return err
	}
	site, err := c.round(ctx, snapshot{submission: s})
	switch {
	case err != nil:
		return err
	case o.serves():
		return c.serve(ctx, site, snapshot{submission: s})
	case !site.Content.Verdict.Passed:
		return &cli.EndedError{Status: 1}
	}
	return nil
}

// round judges one state of the folder, and reports the verdict. The site has an engine if a page is wanted.
func (c *checking) round(ctx context.Context, s snapshot) (site page.Site, err error) {
	describe, stop := cli.Spin(c.notes)
	r, err := c.judge(ctx, s, describe)
	if trouble, is := errors.AsType[project.Trouble](err); is { // The next save may be judged.
		r, err = judge.Result{}, nil
		r.Verdict.Title, r.Verdict.Text = c.lab.String()+" — not judged", "The check gives no verdict."
		r.Verdict.Output = string(trouble)
	}
	if len(s.omitted) > 0 {
		r.Verdict.Text += "\n\n" + omission(s.omitted)
	}
	if err == nil && c.paged() && c.engine.Wasm == nil {
		describe("the page")
		c.engine, err = page.Standard(ctx)
	}
	if stop(); err != nil {
		return site, err
	}
	content := teach.Content{Labs: c.listed(s.submission), Verdict: &r.Verdict}
	site = page.Site{Engine: c.engine, Content: content}
	if err := c.report(r); err != nil || c.Out == "" {
		return site, err
	}
	if err := site.Write(c.Out); err != nil {
		return site, err
	}
	_, err = fmt.Fprintf(c.out, "Page: %s/index.html\n", c.Out)
	return site, err
}

func (c *checking) judge(
	ctx context.Context, s snapshot, describe func(step string),
) (r judge.Result, err error) {
	switch {
	case c.lab.IsProject() && s.project == nil:
		return project.Refused("Your files cannot be read.", s.problem), nil
	case c.lab.IsProject():
		return c.judgeProject(ctx, s.submission, c.exam(describe))
	case s.problem != "":
		return judge.Refused(c.lab.Number, "Your files cannot be read.", s.problem), nil
	case c.lab.Link != "":
		return s.judgeOwnGoal(c.words), nil
	}
	w, err := newWorkspace(c.lab, c.Limits, c.module, s.sources)
	if err != nil {
		return r, err
	}
	defer w.remove()
	var engine page.Engine
	var browser errgroup.Group
	if c.paged() {
		browser.Go(func() (err error) {
			engine, err = page.Build(ctx, w.dir, "./browser")
			return err
		})
	}
	describe("the compiler and the laws")
	refused, err := w.admit(ctx)
	if refused != nil {
		r = *refused
	} else if err == nil {
		r, err = w.judge(ctx, judge.Options{Seed: c.Seed, Words: c.words, Progress: describe, Found: c.found})
	}
	if !c.paged() {
		return r, err
	}
	describe("the page")
	if unbuilt := browser.Wait(); err == nil && r.Verdict.Link != "" { // Any other part might hang the page.
		c.engine, err = engine, unbuilt
	}
	return r, err
}
