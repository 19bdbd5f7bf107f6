//go:build !js

package command

import (
	"encoding/csv"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/teach/labs"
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
	assert.True(c, r.stdout == "" || r.stderr == "", "progress in a pipe: %s", r.stderr)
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

// grades reads a CSV by submission and heading.
func (c classroom) grades(name string) map[string]map[string]string {
	records, err := csv.NewReader(strings.NewReader(c.read(name))).ReadAll()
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
		assert.Equal(t, rank, c.grades("g.csv")[name]["rank"], name)
	}
}
