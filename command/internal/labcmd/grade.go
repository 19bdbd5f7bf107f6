package labcmd

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"

	"github.com/schollz/progressbar/v3"
	"golang.org/x/sync/errgroup"

	"paxon/command/internal/cli"
	"paxon/command/internal/labcmd/project"
	"paxon/internal/text"
	"paxon/teach"
	"paxon/teach/labs"
	"paxon/teach/labs/judge"
)

// Grade is the options of paxon lab grade.
type Grade struct {
	Limits
	Submissions          []string
	Key, Lab, Out, Tests string
	Story                string
	TestPoints           int
	JSON, OwnGoals       bool
	Isolated             bool // The teacher says that a submission can harm nothing here.
}

// grading is a run of paxon lab grade.
type grading struct {
	Grade
	lab     labs.Lab
	module  files
	hidden  hidden
	subject subject
	story   *teach.Story // Its task is graded in place of a lab. It may be nil.
	places  []*place     // The submissions.
	plain   bool         // One of them has no name of a course system, not even inside.
	broken  error        // Why this machine can judge none of them.
}

func (o Grade) check() error {
	switch {
	case len(o.Submissions) == 0:
		return cli.Usagef("no submission: expected a folder or a file for each student")
	case o.Story != "" && (o.Lab != "" || o.Tests != "" || o.OwnGoals):
		return cli.Usagef("--story with --lab, --tests or --own-goals: expected a story or a lab")
	case o.Key == "" && o.Story == "":
		return cli.Usagef("no --key: expected a secret text, from which the seeds follow")
	case o.TestPoints < 0 || o.TestPoints > 1000:
		return cli.Usagef("--test-points %d: expected 0 to 1000", o.TestPoints)
	}
	for _, path := range o.Submissions {
		if _, err := os.Lstat(path); err != nil {
			return cli.Usagef("%v: expected the folder or the file of a submission", err)
		}
	}
	if info, err := os.Stat(filepath.Dir(o.Out)); err != nil || !info.IsDir() {
		return cli.Usagef("--out %s: expected a file in a folder that exists", o.Out)
	}
	return o.Limits.check()
}

func newGrading(o Grade) (g *grading, err error) {
	g = &grading{Grade: o, subject: labSubject(o.Lab)}
	if o.Story == "" {
		return g, nil
	}
	if g.story, err = storyOf(o.Story); err != nil {
		return nil, err
	}
	g.subject, err = storySubject(*g.story)
	return g, err
}

// find explores the arguments, and lists the submissions in them. It names the files that are none.
func (g *grading) find(ctx context.Context, e *explorer, notes io.Writer) {
	var given, stray []*place
	e.subject = g.subject
	for _, path := range g.Submissions {
		most := e.each
		if len(g.Submissions) == 1 {
			most = e.left
		}
		given = append(given, e.explore(ctx, path, path, 0, most))
	}
	alone := len(slices.DeleteFunc(slices.Clone(given), (*place).isStray)) == 1
	for _, argument := range given {
		for _, p := range argument.submissions(alone) {
			if p.isStray() {
				stray = append(stray, p)
			} else {
				g.places = append(g.places, p)
			}
		}
	}
	if len(g.places) == 0 {
		g.places, stray = stray, nil
	}
	owned := func(p *place) bool { return p.owner != "" }
	// Names such as lab_6_1_ada and lab_6_2_bob only seem to have one owner.
	if class := gathered(g.places); len((&place{inside: class}).all(owned)) > 1 {
		g.places = class
	}
	g.plain = slices.ContainsFunc(g.places, func(p *place) bool { return p.student(true) == "" })
	for _, p := range stray {
		cli.Say(notes, "Skipped %s, which is no submission.\n", text.OneLine(p.name))
	}
}

// commonLab is the lab of the flag, or else that of all readable submissions.
func (g *grading) commonLab() (labs.Lab, error) {
	if g.Lab != "" {
		return numbered(g.Lab)
	}
	class := &place{inside: g.places}
	answers := class.all((*place).isAnswer)
	if len(answers) == 0 {
		answers = class.all(func(p *place) bool { return p.lab != nil })
	}
	if len(answers) == 0 {
		why := ""
		if unread := class.all(func(p *place) bool { return p.err != nil }); len(unread) > 0 {
			why = fmt.Sprintf(" (%v)", unread[0].named(unread[0].err))
		}
		return labs.Lab{}, cli.Usagef(
			"no submission belongs to a lab%s: expected folders of paxon lab start, or --lab", why)
	}
	for _, p := range answers {
		if first := answers[0]; p.lab.Number != first.lab.Number {
			return labs.Lab{}, cli.Usagef(
				"%s looks like lab %s, and %s like lab %s: expected one lab; name it with --lab",
				first.name, first.lab.Name(), p.name, p.lab.Name())
		}
	}
	return *answers[0].lab, nil
}

// Run grades all submissions. A wrong one gets no points, and is no error. One that cannot be judged gets no
// number, and is an error after the table is written. An interrupted run keeps the rows that are finished.
func (o Grade) Run(ctx context.Context, out, notes io.Writer) error {
	if err := o.check(); err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "paxon-export-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir) //nolint:errcheck // A temporary file that stays changes no grade.
	g, err := newGrading(o)
	if err != nil {
		return err
	}
	g.find(ctx, newExplorer(dir), notes)
	if err := cmp.Or(ctx.Err(), g.choose()); err != nil {
		return err
	}
	if err := checkIsolated(g.lab, o.Isolated); err != nil {
		return err
	}
	b, err := g.openBook(out) // A bad name fails before the work.
	if err != nil {
		return err
	}
	defer b.discard()
	if err := g.all(ctx, b, notes); err != nil {
		return b.abandon(err)
	}
	return b.complete()
}

// choose finds what is graded.
func (g *grading) choose() (err error) {
	if g.Story != "" {
		g.lab, _ = numbered("6") // Its answers are links, too.
		return nil
	}
	if g.lab, err = g.commonLab(); err != nil {
		return err
	}
	if g.OwnGoals && g.lab.Link == "" {
		return cli.Usagef("--own-goals for lab %s: expected it only for lab 6", g.lab.Name())
	}
	if g.Tests != "" && g.lab.IsProject() {
		return cli.Usagef("--tests for the lab log: expected them only for a lab with a Go package")
	}
	if g.hidden, err = readHidden(g.Tests, g.lab); err != nil {
		return cli.Usagef("--tests: %v", err)
	}
	return nil
}

// all grades the submissions, several at a time, and enters their rows.
func (g *grading) all(ctx context.Context, b *book, notes io.Writer) error {
	bar := cli.NewBar(notes, int64(len(g.places)), progressbar.OptionShowCount())
	defer bar.Clear()
	bar.Describe("%s", cmp.Or(g.Story, g.lab.String()))
	g.broken = g.prepare(ctx)
	if _, usage := errors.AsType[*cli.UsageError](g.broken); usage {
		return g.broken
	}
	var mutex sync.Mutex
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(runtime.GOMAXPROCS(0))
	for n, p := range g.places {
		group.Go(func() error {
			if ctx.Err() != nil {
				return ctx.Err()
			}
			r := g.one(ctx, p)
			if ctx.Err() != nil {
				return ctx.Err() // The interruption may have cost points.
			}
			mutex.Lock()
			defer mutex.Unlock()
			bar.Clear()
			defer bar.Turn()
			return b.enter(n, r)
		})
	}
	return group.Wait()
}

// prepare builds the skeleton with the hidden tests. So no learner pays for a broken setup, or for a cold
// cache.
func (g *grading) prepare(ctx context.Context) (err error) {
	if g.module, err = moduleOf(ctx, g.lab); err != nil || g.lab.Link != "" || g.lab.IsProject() {
		return err
	}
	task, err := g.lab.Files()
	if err != nil {
		return err
	}
	skeleton := files{g.lab.File: task[g.lab.File]}
	for _, part := range g.lab.Parts() {
		name := part.Package() + "/" + part.File
		skeleton[name] = task[name]
	}
	w, err := newWorkspace(g.lab, g.Limits, g.module, skeleton)
	if err != nil {
		return err
	}
	defer w.remove()
	if refused, err := w.admit(ctx); err != nil {
		return err
	} else if refused != nil {
		return fmt.Errorf("the skeleton does not build: expected a working Go with Paxon's modules\n%s",
			refused.Verdict.Output)
	}
	complaints, err := g.hidden.build(ctx, w)
	if complaints != "" {
		return cli.Usagef("--tests %s: expected tests that compile with the skeleton\n%s", g.Tests,
			complaints)
	}
	return err
}

// seedOf is the same for all submissions of a lab.
func seedOf(l labs.Lab, key string) uint64 {
	sum := sha256.Sum256([]byte(l.Package() + " " + key))
	return binary.BigEndian.Uint64(sum[:]) >> 2 // The later seeds fit an int64, too.
}

// one grades a submission.
func (g *grading) one(ctx context.Context, p *place) row {
	var s submission
	var r judge.Result
	var passed map[string]bool
	answer, omitted, err := p.answer(g.lab)
	if err == nil {
		if s, err = readSubmission(answer.path); err != nil {
			err = answer.named(err)
		}
	}
	if err = cmp.Or(err, g.broken); err == nil && g.story == nil {
		r, passed, err = g.judge(ctx, s, p)
	}
	row := g.row(r, passed)
	row.student = cmp.Or(p.student(!g.plain), strings.TrimSuffix(learnerOf(p.name), ".go"))
	if g.story != nil {
		mark, note := g.storyMark(s)
		row.Lab, row.Marks, row.Note = 0, []judge.Mark{mark}, note
		row.Points, row.Most = &mark.Points, mark.Most
	} else if answer != nil {
		row.Hints = len(openedHints(answer.path))
	}
	if err != nil {
		row.Points, row.Trouble = nil, strings.Join(strings.Fields(err.Error()), " ")
		row.Note = "Not judged: " + row.Trouble + "."
	}
	for _, name := range s.omitted {
		omitted = append(omitted, p.below(filepath.Join(answer.name, name)))
	}
	if row.Submission, row.Omitted = p.name, omitted; len(omitted) > 0 {
		row.Note = strings.TrimSpace(row.Note + " " + omission(omitted))
	}
	return row
}

// judge judges an answer, and says which hidden tests it passes. An error is not the learner's.
func (g *grading) judge(
	ctx context.Context, s submission, p *place,
) (r judge.Result, passed map[string]bool, err error) {
	seed := seedOf(g.lab, g.Key)
	switch {
	case g.lab.IsProject():
		r, err = g.judgeProject(ctx, s, project.Exam{
			Grade: true, Keyed: true, Seed: seed, Workers: max(1, runtime.GOMAXPROCS(0)/len(g.places)),
			Progress: func(string) {},
		})
		return r, nil, err
	case g.OwnGoals:
		r, err = s.gradeOwnGoal(g.Key, learnerOf(p.name), p.student(!g.plain))
		return r, nil, err
	case g.lab.Link != "":
		return judge.Lab6(judge.Options{}, labs.Goal{}, s.schedule), nil, nil
	}
	w, err := newWorkspace(g.lab, g.Limits, g.module, s.sources)
	if err != nil {
		return r, nil, err
	}
	defer w.remove()
	limited, cancel := project.Within(ctx, g.Timeout, "the build")
	defer cancel()
	switch refused, err := w.admit(limited); {
	case err != nil:
		return r, nil, err
	case refused != nil:
		return *refused, nil, nil
	}
	r, err = w.judge(ctx, judge.Options{Grade: true, Seed: seed, Progress: func(string) {}})
	if err == nil && r.Counts() {
		passed, err = g.hidden.run(ctx, w, seed)
	}
	return r, passed, err
}

func (g *grading) row(r judge.Result, passed map[string]bool) row {
	row := row{Lab: g.lab.Number, Points: new(0), Marks: r.Marks(g.lab.Number)}
	if g.lab.IsProject() {
		row.Lab, row.Marks = labs.ProjectName, project.Marks(r)
	}
	failed := r.Failed
	for _, name := range g.hidden.names {
		m := judge.Mark{Name: name, Most: g.TestPoints}
		if passed[name] {
			m.Points = m.Most
		} else if r.Counts() {
			failed = append(failed, name)
		}
		row.Marks = append(row.Marks, m)
	}
	for _, m := range row.Marks {
		*row.Points, row.Most = *row.Points+m.Points, row.Most+m.Most
	}
	switch v := r.Verdict; {
	case g.lab.IsProject():
		row.Note = projectNote(r)
	case !v.Passed && v.Link == "" && !r.Counts(), !v.Passed && g.lab.Link != "":
		// No suite has reported, so no seed shows.
		first, _, _ := strings.Cut(v.Output, "\n")
		row.Note = strings.Join(strings.Fields(plain(v.Text)+" "+first), " ")
	case len(failed) > 0:
		row.Note = "Failed: " + strings.Join(failed, ", ") + "."
	case g.lab.Link != "":
		row.Interventions = len(r.Steps)
	}
	return row
}
