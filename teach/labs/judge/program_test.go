//go:build long || hunt

package judge_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/sim"
	"paxon/teach/labs"
	"paxon/teach/labs/judge"
)

// judged is the output of testdata/main.go.txt.
type judged struct {
	judge.Result
	At         string // The event of the verdict's link.
	SoundFalls bool
}

// program has many parts, each in a package of its own.
type program struct {
	dir            string
	main           string // Its source, by default testdata/main.go.txt.
	imports, exams []string
	packages       map[string]string // By the names of their tests.
}

func (p *program) write(t *testing.T, name, text string) {
	t.Helper()
	name = filepath.Join(p.dir, name)
	require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o700))
	require.NoError(t, os.WriteFile(name, []byte(text), 0o600))
}

// add adds a part, and returns its number.
func (p *program) add(t *testing.T, l labs.Lab, test, source string) int {
	t.Helper()
	name := fmt.Sprint("part", len(p.exams))
	p.packages[l.Package()+"/"+test] = name
	p.write(t, name+"/"+l.File, source)
	p.imports = append(p.imports, fmt.Sprintf("%s %q", name, "lab/"+name))
	p.exams = append(p.exams, l.Exam(name)+",")
	return len(p.exams) - 1
}

// addSystem adds lab 10 with one answer to an earlier lab, and solutions to the others.
func (p *program) addSystem(answer string) int {
	l := labs.All()[9]
	exam := l.Exam("own")
	for _, part := range l.Parts() {
		name := part.Package() + "/solution"
		if strings.HasPrefix(answer, part.Package()+"/") {
			name = answer
		}
		exam = strings.ReplaceAll(exam, fmt.Sprint("own", part.Number), p.packages[name])
	}
	p.exams = append(p.exams, exam+",")
	return len(p.exams) - 1
}

func (p *program) build(t *testing.T) {
	t.Helper()
	clone, err := filepath.Abs("../../..")
	require.NoError(t, err)
	p.write(t, "go.sum", read(t, clone+"/go.sum"))
	p.write(t, "go.mod", strings.Replace(read(t, clone+"/go.mod"),
		"module paxon\n", "module lab\n\nrequire paxon v0.0.0\n\nreplace paxon => "+strconv.Quote(clone)+"\n",
		1))
	main := read(t, cmp.Or(p.main, "testdata/main.go.txt"))
	p.write(t, "main.go", strings.NewReplacer("// IMPORTS", strings.Join(p.imports, "\n"),
		"// EXAMS", strings.Join(p.exams, "\n")).Replace(main))
	build := exec.CommandContext(t.Context(), "go", "build", "-o", "judge")
	build.Dir, build.Env = p.dir, append(os.Environ(), "GOWORK=off")
	out, err := build.CombinedOutput()
	require.NoError(t, err, "%s", out)
}

func (p *program) judge(t *testing.T, part int) (j judged) {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), filepath.Join(p.dir, "judge"),
		strconv.Itoa(part)).CombinedOutput()
	require.NoError(t, err, "%s", out)
	require.NoError(t, json.Unmarshal(out, &j))
	t.Log(j.Verdict.Text, j.Verdict.Question, j.Verdict.Output, j.Steps)
	return j
}

// source is the text of an answer.
func (a answer) source(t *testing.T) string {
	t.Helper()
	source := solution(t, labs.All()[a.lab-1])
	for n := 0; n < len(a.changes); n += 2 {
		require.Equal(t, 1, strings.Count(source, a.changes[n]), "%s: %s", a.name, a.changes[n])
		source = strings.Replace(source, a.changes[n], a.changes[n+1], 1)
	}
	return source
}

// judgeSystems runs wrong parts as real processes.
func (p *program) judgeSystems(t *testing.T, systems ...system) {
	t.Helper()
	for _, s := range systems {
		t.Run("lab10/"+s.answer, func(t *testing.T) {
			part := p.addSystem(s.answer)
			t.Parallel() // The test goes on after the build.
			j := p.judge(t, part)
			require.NotEmpty(t, j.Failed)
			assert.Equal(t, s.trial, j.Failed[0])
			assert.Regexp(t, "(?s)"+s.names, j.Verdict.Text+j.Verdict.Output)
			assert.Equal(t, strings.Contains(s.trial, "illed"), strings.Contains(j.Verdict.Output, "kill -9"))
			assert.Equal(t, s.trial != sim.NoPanic, j.Picture != "" && len(j.Verdict.Hints) > 0)
			assert.False(t, j.SoundFalls)
			if want, has := staged[strings.TrimPrefix(s.answer, "lab2/")]; has {
				assert.Equal(t, want > 0, j.Counts(), "lab 10 gives points only if the part's own lab does")
			}
		})
	}
}
