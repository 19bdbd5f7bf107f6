package project

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"paxon/command/internal/labcmd/meter"
	"paxon/internal/tooling/child"
)

// CommandsFile says how a program is built and run. It marks a folder as one of the project.
const CommandsFile = "commands.txt"

// Program is a student's program that is ready to run.
type Program struct {
	Dir      string
	Command  []string
	Memory   uint64        // The limit of one process, in bytes.
	Patience time.Duration // For one answer, in the program's own time.

	troubled context.CancelCauseFunc // It ends the work for which the program runs. It may be nil.
}

// abort ends the work for which the program runs, unless the trouble is nil.
func (p Program) abort(trouble error) {
	if trouble != nil && p.troubled != nil {
		p.troubled(trouble)
	}
}

// Prepare writes the files of a submission into an empty folder, and builds them. A fault of the submission
// gives a *Refusal.
func Prepare(ctx context.Context, files map[string][]byte, dir string, memory uint64) (Program, error) {
	dir, err := filepath.Abs(dir)
	p := Program{Dir: dir, Memory: memory, Patience: 10 * time.Second}
	for name, content := range files {
		if path := filepath.Join(dir, name); err == nil {
			err = errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, content, 0o700))
		}
	}
	if err != nil {
		return p, err
	}
	builds, run, err := parseCommands(string(files[CommandsFile]))
	if err != nil {
		return p, &Refusal{"The file " + CommandsFile + " names no program.", err.Error()}
	}
	for _, build := range builds {
		var said tail
		c := child.Command(ctx, dir, build[0], build[1:]...)
		c.Stdout, c.Stderr, c.Env = &said, &said, append(environment(c), "GOWORK=off",
			"TMPDIR="+filepath.Dir(dir))
		hung, err := meter.Run(c, meter.Long)
		if c.Process != nil {
			_ = c.Cancel() // The build may have left children.
		}
		switch trouble := TroubleOf(c, err, said.lines(dir)); {
		case ctx.Err() != nil:
			return p, context.Cause(ctx)
		case hung:
			return p, &Refusal{fmt.Sprintf("Your build hangs: expected that %#q ends within %v.",
				strings.Join(build, " "), meter.Long), said.lines(dir)}
		case trouble != nil:
			return p, trouble
		case err != nil:
			return p, &Refusal{fmt.Sprintf("Your program does not build: %#q ends with: %v.",
				strings.Join(build, " "), err), said.lines(dir)}
		}
	}
	if p.Command = run; run[0] == "python3" || run[0] == "python" {
		// The name may be a script of a version manager, which takes longer than Python itself.
		out, _ := child.Command(ctx, dir, run[0], "-I", "-S", "-c",
			"import sys; print(sys.executable)").Output()
		if path := strings.TrimSpace(string(out)); filepath.IsAbs(path) {
			run[0] = path
		}
	}
	return p, nil
}

// Refusal says why a program cannot run.
type Refusal struct{ Text, Output string }

func (r *Refusal) Error() string { return strings.TrimSpace(r.Text + "\n" + r.Output) }

// parseCommands reads the lines "build: COMMAND" and "run: COMMAND". Quotes keep spaces in a word.
func parseCommands(text string) (builds [][]string, run []string, err error) {
	word := regexp.MustCompile(`"([^"]*)"|'([^']*)'|(\S+)`)
	for n, line := range strings.Split(text, "\n") {
		key, rest, _ := strings.Cut(strings.TrimSpace(line), ":")
		var words []string
		for _, m := range word.FindAllStringSubmatch(rest, -1) {
			words = append(words, m[1]+m[2]+m[3])
		}
		switch {
		case strings.TrimSpace(line) == "" || strings.HasPrefix(key, "#"):
		case key == "build" && len(words) > 0:
			builds = append(builds, words)
		case key == "run" && len(words) > 0 && run == nil:
			run = words
		default:
			return nil, nil, fmt.Errorf("line %d is %.60q: expected \"build: COMMAND\", or once \"run: "+
				"COMMAND\"",
				n+1, line)
		}
	}
	if run == nil {
		return nil, nil, errors.New(`no line begins with "run:": expected one such as "run: python3 node.py"`)
	}
	return builds, run, nil
}
