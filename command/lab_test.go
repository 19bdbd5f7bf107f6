//go:build !js

package command

import (
	"encoding/csv"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/teach"
	"paxon/teach/labs"
	"paxon/teach/stories"
)

// classroom is a folder outside the clone, without a network.
type classroom struct {
	*testing.T
	dir, temporary string
}

func newClassroom(t *testing.T) classroom {
	t.Helper()
	t.Parallel()
	c := classroom{t, t.TempDir(), t.TempDir()}
	t.Cleanup(func() {
		left, _ := filepath.Glob(filepath.Join(c.temporary, "*"))
		assert.Empty(t, left, "temporary files")
	})
	return c
}

func (c classroom) command(name, args string) *exec.Cmd {
	clone, err := filepath.Abs("..")
	require.NoError(c, err)
	cmd := exec.CommandContext(c.Context(), name, strings.Fields(args)...)
	cmd.Dir = c.dir
	cmd.Env = append(os.Environ(), "PAXON_SOURCE="+clone, "GOPROXY=off", "TMPDIR="+c.temporary)
	return cmd
}

// lab runs paxon lab, demands an exit status, and returns the output with single spaces.
func (c classroom) lab(status int, args string) string {
	c.Helper()
	r := resultOf(c.T, c.command(program, "lab "+args), "")
	require.Equal(c, status, r.status, "%s\n%s%s", args, r.stdout, r.stderr)
	count := regexp.MustCompile(`^[^\n]*not judged: \d+ of \d+ [^\n]*\n$`)
	assert.True(c, r.stdout == "" || r.stderr == "" || count.MatchString(r.stderr), "progress in a pipe: %s",
		r.stderr)
	return strings.Join(strings.Fields(r.stdout+r.stderr), " ")
}

func (c classroom) save(name, text string) {
	name = filepath.Join(c.dir, name)
	require.NoError(c, os.MkdirAll(filepath.Dir(name), 0o700))
	require.NoError(c, os.WriteFile(name, []byte(text), 0o600))
}

func (c classroom) read(name string) string {
	text, err := os.ReadFile(filepath.Join(c.dir, name))
	require.NoError(c, err)
	return string(text)
}

// solve saves the solution of a lab in a folder, with replacements.
func (c classroom) solve(number int, dir string, changes ...string) {
	l := labs.All()[number-1]
	text, err := os.ReadFile(filepath.Join("..", "teach", "labs", "testdata", l.Package(), l.File))
	require.NoError(c, err)
	c.save(filepath.Join(dir, l.File), strings.NewReplacer(changes...).Replace(string(text)))
}

// grades reads the file g.csv by submission and heading.
func (c classroom) grades() map[string]map[string]string {
	records, err := csv.NewReader(strings.NewReader(c.read("g.csv"))).ReadAll()
	require.NoError(c, err)
	all := map[string]map[string]string{}
	for _, record := range records[1:] {
		all[record[0]] = map[string]string{}
		for n, heading := range records[0] {
			all[record[0]][heading] = record[n]
		}
	}
	return all
}

func TestLabAdversaries(t *testing.T) {
	c := newClassroom(t)
	c.lab(0, "start 6 idle")
	c.solve(6, "short", "#", "\ufeff#")
	c.solve(6, "long", "l1-3:3-1", "l1-3;cut,r1,l3-1", "=41", "=42")
	assert.Contains(t, c.lab(0, "check short"), "has 5 interventions")
	c.lab(0, "grade --key k --out g.csv idle long short short/link.txt")
	for name, rank := range map[string]string{"idle": "", "long": "3", "short": "1", "short/link.txt": "1"} {
		assert.Equal(t, rank, c.grades()[name]["rank"], name)
	}
}

func TestLabGivesNoNumberWithoutAVerdict(t *testing.T) {
	c := newClassroom(t)
	c.save("class/crashes/log/commands.txt", "run: false")
	c.save("class/crashes/report.pdf", "")
	c.save("class/exotic/commands.txt", "run: no-such-tool")
	c.save("class/torn.zip", "PK")
	c.save("slow/commands.txt", "run: sleep 3600")
	assert.Regexp(t, `crashes 0 of 100 .* Left out: report.pdf. class/exotic – of 100 Not judged: `+
		`no-such-tool is not installed.* not judged: 2 of 3 submissions`,
		c.lab(1, "grade --isolated --key k --out g.csv class"))
	for name, points := range map[string]string{"crashes": "0", "exotic": "", "torn.zip": ""} {
		assert.Subset(t, c.grades()["class/"+name],
			map[string]string{"points": points, "No faults (15)": points})
	}
	assert.Regexp(t, `"score":null,"max_score":100,"tests":\[\],.*"not_judged":"[^"]* within 1ms`,
		c.lab(1, "grade --isolated --key k --json --timeout 1ms slow"))
	assert.Regexp(t, "— not judged .* no-such-tool is not installed", c.lab(1, "check class/exotic"))
}

func TestLabRunsAStudentsCodeForATeacherOnlyIfIsolated(t *testing.T) {
	c := newClassroom(t)
	mark := filepath.Join(c.dir, "mark")
	c.save("ada/commands.txt", "build: touch "+mark+"\nrun: false")
	c.solve(2, "bob")
	c.save("g.csv", "earlier grades")
	for _, args := range []string{
		"grade --key k --out g.csv ada", "check --key k ada", "grade --key k bob", "check --key k bob",
	} {
		assert.Contains(t, c.lab(2, args), "no --isolated")
	}
	assert.NoFileExists(t, mark)
	assert.Equal(t, "earlier grades", c.read("g.csv"))
	for args, status := range map[string]int{
		"grade --isolated --key k ada": 0, "check --isolated --key k ada": 1, "check ada": 1,
	} {
		c.lab(status, args)
		require.NoError(t, os.Remove(mark), args)
	}
}

// A hint counts once, in whichever words it was opened.
func TestLabWords(t *testing.T) {
	c := newClassroom(t)
	c.solve(6, ".", ";start,t1.5ms,r4,p2", "")
	assert.Regexp(t, "Hint 1 of 1: .* silences a copy", c.lab(1, "check --hint --words paper"))
	assert.Regexp(t, "Hint 1 of 1: .* silences an acceptor", c.lab(1, "check --hint"))
	assert.Equal(t, 1, strings.Count(c.read("hints.txt"), "\n"))
}

// ownAnswer meets the goal p3S8-p1K5.
const ownAnswer = "#run=broken/promise-lost&level=consensus&events=56&" +
	"do=cut,r1,l1-3:3-1;call,r1,p1,mpropose,k5,vK;call,t500us,r2,p3,mpropose,k8," +
	"vS;crash,t1.5ms,r4,p2;start,t1.5ms,r4,p2;move,t1.5ms,r4,mfsync,b1,o12&at=56"

func TestLabOwnGoals(t *testing.T) {
	c := newClassroom(t)
	assert.Contains(t, c.lab(0, "goals --key key ada bob"), "ada p3S8-p1K5 First p3 decides S in ballot 8.")
	for _, name := range []string{"ada", "bob", "eve"} {
		c.lab(0, "start 6 --goal p3S8-p1K5 "+name)
		c.save(name+"/link.txt", ownAnswer)
	}
	c.save("ada.txt", ownAnswer)
	c.solve(6, "eve")
	assert.Contains(t, c.read("ada/README.md"), "Then p1 decides K in ballot 5")
	assert.Contains(t, c.lab(0, "check ada"), "has 6 interventions. The shortest known one has 6.")
	assert.Contains(t, c.lab(1, "check eve"), "your goal is another")
	c.lab(0, "grade --key key --own-goals --out g.csv ada ada.txt ada/link.txt bob eve")
	for name, points := range map[string]string{
		"ada": "100", "ada.txt": "100", "ada/link.txt": "100", "bob": "0", "eve": "0",
	} {
		assert.Equal(t, points, c.grades()[name]["points"], name)
	}
}

func TestLabOwnGoalsInAnExport(t *testing.T) {
	c := newClassroom(t)
	rows := map[string][3]string{
		"ada_LATE_1_9_link-1.txt":            {ownAnswer, "100", "ada_1"},
		"ada_2_assignsubmission_file_a.txt":  {ownAnswer, "100", "ada_2"},
		"=Ada_3_assignsubmission_file_a.txt": {ownAnswer, "", "'=Ada_3"},
		"anon_aB3xQ_9_link.txt":              {ownAnswer, "", "anon_aB3xQ"},
		"bob_4_9_link.txt":                   {"#run=broken/promise-lost&level=consensus", "0", "bob_4"},
		"cy_5_link.html":                     {ownAnswer, "", "cy_5"},
		"eve.txt":                            {ownAnswer, "0", "eve"},
	}
	for name, row := range rows {
		c.save("x/"+name, row[0])
	}
	assert.Contains(t, c.lab(1, "grade --key key --own-goals --out g.csv x"), "save the answer as NAME.txt")
	assert.Contains(t, c.read("g.csv"), ",note,student\n")
	for name, row := range rows {
		assert.Subset(t, c.grades()["x/"+name], map[string]string{"points": row[1], "student": row[2]}, name)
	}
}

func TestLabGradesTheTaskOfAStory(t *testing.T) {
	c := newClassroom(t)
	all, err := stories.All()
	require.NoError(t, err)
	var desk teach.Desk
	for _, q := range []teach.Request{
		{Op: "load", Content: &teach.Content{Stories: all}, Text: "story=copy-fails&step=99"},
		{Op: "solve"},
	} {
		c.save("idle.txt", desk.Handle(teach.Request{Op: "link", Number: 1}).Link)
		require.Empty(t, desk.Handle(q).Notice)
	}
	c.save("ada/link.txt", "https://example.org/#"+desk.Handle(teach.Request{Op: "link", Number: 1}).Link)
	c.solve(6, "other")
	c.save("long.txt", "#run=paxos&events=20000")
	c.lab(0, "grade --story copy-fails --out g.csv ada idle.txt other long.txt")
	grades := c.grades()
	assert.Equal(t, "100", grades["ada"]["points"], grades["ada"]["note"])
	for _, name := range []string{"idle.txt", "other", "long.txt"} {
		assert.Equal(t, "0", grades[name]["points"], name)
		assert.Contains(t, grades[name]["note"], "Not solved", name)
	}
}
