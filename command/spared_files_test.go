package command

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/command/internal/shell"
)

// usersText is the content of a file that no command has written.
const usersText = "mine\n"

// usersFolder makes a folder with files of a user. At the end of the test, they must be as they were.
func usersFolder(t *testing.T, names ...string) (dir string) {
	t.Helper()
	dir = t.TempDir()
	for _, name := range names {
		path := filepath.Join(dir, name)
		require.NoError(t, os.WriteFile(path, []byte(usersText), 0o600))
		t.Cleanup(func() {
			text, err := os.ReadFile(path)
			require.NoError(t, err)
			assert.Equal(t, usersText, string(text), name)
		})
	}
	return dir
}

func TestClusterNamesLeftoversAndRemovesNone(t *testing.T) {
	t.Parallel()
	dir := usersFolder(t, "2.log", "3.log", "7.log", "a1.log")
	r := paxon(t, "", "cluster", "-n", "1", "--out", dir, filepath.Join(dir, "2.log"))
	require.Zero(t, r.status, r.stderr)
	assert.Contains(t, strings.ReplaceAll(r.stderr, dir+"/", ""), "this run: 2.log, 3.log, 7.log\n")
}

func TestClusterDoesNotReplaceItsInput(t *testing.T) {
	t.Parallel()
	dir := usersFolder(t, "3.log")
	input := filepath.Join(dir, "3.log")
	link := filepath.Join(t.TempDir(), "link")
	require.NoError(t, os.Symlink(input, link))
	redirected := exec.CommandContext(t.Context(), "sh", "-c", `"$0" cluster --out "$1" <"$2"`,
		program, dir, input)
	for _, r := range []result{
		paxon(t, "", "cluster", "--out", dir, write(t, "other\n"), link),
		resultOf(t, redirected, ""),
	} {
		assert.Equal(t, shell.StatusUsage, r.status)
		assert.Contains(t, r.stderr, input+" is an input")
	}
}

func TestDrawNamesLeftoversAndRemovesNone(t *testing.T) {
	names := []string{"s+.svg", "s+-a.svg", "ss-1.svg"}
	for n := 901; n <= 925; n++ {
		names = append(names, fmt.Sprintf("s+-%d.svg", n))
	}
	dir := usersFolder(t, names...)
	trace := tracedRun(t)
	slides := func(dir string) (warning string) {
		out := filepath.Join(dir, "s+.svg")
		status, _, problems := command(t, "draw", trace, "--instance", "3", "--slides", "--out", out)
		require.Zero(t, status, problems)
		return strings.ReplaceAll(problems, dir+"/", "")
	}
	named := strings.Join(names[3:23], ", ")
	assert.Contains(t, slides(dir), "this run: "+named+", and 6 more up to s+.svg\n")
	fresh := t.TempDir()
	assert.Empty(t, slides(fresh))
	assert.Empty(t, slides(fresh), "the same slides again")
}

func TestAFirstRunSparesAnOperatorsConfiguration(t *testing.T) {
	t.Parallel()
	for _, args := range [][]string{{"cluster"}, {"kv", "--port", freePorts(t)}} {
		dir := usersFolder(t, "3.yaml")
		for range 2 { // The refused run must not count as an earlier one.
			r := refusal(t, "", append(args, "--dir", dir)...)
			assert.Equal(t, shell.StatusFailure, r.status)
			assert.Contains(t, r.stderr, "3.yaml is not from an earlier run")
		}
		assert.NoFileExists(t, filepath.Join(dir, "1.yaml"))
	}
}
