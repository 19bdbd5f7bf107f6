package labcmd

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"paxon/command/internal/cli"
	"paxon/command/internal/labcmd/meter"
	"paxon/command/internal/labcmd/project"
	"paxon/internal/tooling/child"
	"paxon/teach/labs"
	"paxon/teach/labs/judge"
)

// Limits bound the judging of one part.
type Limits struct {
	Timeout time.Duration // On the wall clock; 0 for none.
	Memory  uint64        // In MiB.
}

func (l Limits) check() error {
	const least, most = 64, 1 << 20
	if l.Memory < least || l.Memory > most {
		return cli.Usagef("--memory %d: expected %d to %d, in MiB", l.Memory, least, most)
	}
	if l.Timeout < 0 {
		return cli.Usagef("--timeout %v: expected above 0, or 0 for none", l.Timeout)
	}
	return nil
}

// The two programs around a learner's package. Their gaps take its imports and its exam.
const (
	judgeSource = `package main

import (
%s

	"paxon/teach/labs/judge"
)

func main() { judge.Main(func() *judge.Exam { return %s }) }
`
	browserSource = `package main

import (
%s

	"paxon/teach/labs/judge"
	"paxon/teach/wasm"
)

func main() { wasm.Serve(%s.Library()) }
`
)

// workspace is a temporary module with a learner's part.
type workspace struct {
	lab    labs.Lab
	limits Limits
	dir    string
}

func newWorkspace(l labs.Lab, limits Limits, module, sources files) (*workspace, error) {
	dir, err := os.MkdirTemp("", "paxon-lab-")
	if err == nil {
		dir, err = filepath.Abs(dir)
	}
	if err != nil {
		return nil, err
	}
	w := &workspace{l, limits, dir}
	programs := files{
		"judge/main.go":   fmt.Appendf(nil, judgeSource, importsOf(l), l.Exam("part")),
		"browser/main.go": fmt.Appendf(nil, browserSource, importsOf(l), l.Exam("part")),
	}
	if err := cmp.Or(module.write(dir), sources.write(dir), programs.write(dir)); err != nil {
		w.remove()
		return nil, err
	}
	return w, nil
}

// importsOf imports a learner's packages by the names that Lab.Exam("part") has.
func importsOf(l labs.Lab) string {
	if len(l.Parts()) == 0 {
		return fmt.Sprintf("part %q", l.Package())
	}
	imports := []string{fmt.Sprintf("_ %q", l.Package())}
	for _, part := range l.Parts() {
		imports = append(imports, fmt.Sprintf("part%d %q", part.Number, l.Package()+"/"+part.Package()))
	}
	return strings.Join(imports, "\n")
}

func (w *workspace) remove() { _ = os.RemoveAll(w.dir) } // A temporary file that stays changes no verdict.

// buildFlags change nothing in compiled packages. So Go's cache already has most of them from the build of
// this program, or from a learner's go test. The flag -trimpath would have them all compiled again.
func buildFlags() []string { return []string{"-buildvcs=false", "-mod=readonly"} }

// compile runs go build or go test. The complaints are empty after a success.
func (w *workspace) compile(ctx context.Context, verb string, args ...string) (complaints string, err error) {
	var said head
	c := goCommand(ctx, w.dir, slices.Concat([]string{verb, "-ldflags=-s -w"}, buildFlags(), args)...)
	c.Stderr = &said
	hung, err := meter.Run(c, meter.Long)
	switch trouble := project.TroubleOf(c, err, string(said)); {
	case err == nil || ctx.Err() != nil:
		return "", context.Cause(ctx)
	case c.Process == nil:
		return "", fmt.Errorf("%w: a lab needs Go; install it from https://go.dev/dl", err)
	case hung:
		return fmt.Sprintf("The compiler has not finished within %v.", meter.Long), nil
	case trouble != nil:
		return "", trouble
	}
	lines := slices.DeleteFunc(strings.Split(strings.TrimSpace(string(said)), "\n"), func(line string) bool {
		return strings.HasPrefix(line, "# ")
	})
	return cmp.Or(strings.ReplaceAll(strings.Join(lines, "\n"), w.dir, "."), err.Error()), nil
}

// admit builds the judge, and checks the laws. It returns a verdict if the part must not run.
func (w *workspace) admit(ctx context.Context) (*judge.Result, error) {
	text := "Your part does not compile."
	complaints, err := w.compile(ctx, "build", "-o", "judge/program", "./judge")
	switch {
	case strings.HasPrefix(complaints, "judge/main.go"):
		text = "The judge cannot call your part. Keep the exported names and types of the skeleton."
	case complaints == "" && err == nil:
		text = "Your part breaks a law of parts."
		complaints, err = w.brokenLaws(ctx)
	}
	if complaints == "" {
		return nil, err
	}
	return new(judge.Refused(w.lab.Number, text, complaints)), nil
}

// judge runs the program that admit has built.
func (w *workspace) judge(ctx context.Context, o judge.Options) (judge.Result, error) {
	ctx, cancel := project.Within(ctx, w.limits.Timeout, "the part")
	defer cancel()
	// A request has only plain values.
	request, _ := json.Marshal(judge.Request{Options: o, Memory: w.limits.Memory << 20})
	var said head
	c := child.Command(ctx, w.dir, "judge/program")
	c.Stdin, c.Stderr, c.Env = bytes.NewReader(request), &said, []string{"TMPDIR=" + w.dir}
	out, err := c.StdoutPipe()
	if err == nil {
		err = c.Start()
	}
	if err != nil {
		return judge.Result{}, cmp.Or(context.Cause(ctx),
			fmt.Errorf("start the judge: %w; TMPDIR must allow programs", err))
	}
	stop := meter.Watch(c, meter.Long)
	var reply judge.Reply
	for replies := json.NewDecoder(out); replies.Decode(&reply) == nil && reply.Result == nil; {
		if reply.Found == "" {
			o.Progress(reply.Step)
		} else if o.Found != nil {
			o.Found(reply.Found)
		}
		reply = judge.Reply{} // Decode keeps the fields that a line lacks.
	}
	err = c.Wait()
	switch hung := stop(); {
	case reply.Result != nil && reply.Result.Unjudged:
		return judge.Result{}, project.Trouble("the judge cannot run here: " + reply.Result.Verdict.Output)
	case reply.Result != nil:
		return *reply.Result, nil
	case ctx.Err() != nil:
		return judge.Result{}, context.Cause(ctx)
	case hung:
		return judge.Refused(w.lab.Number, fmt.Sprintf("Your part hangs: it has not finished within %v. "+
			"Look for work that never ends.", meter.Long), ""), nil
	}
	return judge.Stopped(w.lab.Number, cmp.Or(string(said), fmt.Sprint(err))), project.TroubleOf(c, err, "")
}
