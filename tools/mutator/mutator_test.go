package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// fixture returns a repository with the module of testdata in one commit, and a page without scores.
func fixture(t *testing.T) string {
	t.Helper()
	root := t.TempDir()
	require.NoError(t, os.CopyFS(root, os.DirFS("testdata/fixture")))
	require.NoError(t, os.MkdirAll(filepath.Join(root, filepath.Dir(scoresFile)), 0o700))
	write(t, root, pageFile, "Before.\n"+tableBegin+tableEnd+"After.\n")
	write(t, root, reasonsFile, "")
	for _, args := range []string{
		"init", "add .", "-c user.name=a -c user.email=a@example.com -c commit.gpgsign=false commit -m first",
	} {
		_, err := output(t.Context(), root, "git", strings.Fields(args)...)
		require.NoError(t, err)
	}
	return root
}

func write(t *testing.T, root, name, text string) {
	t.Helper()
	require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(root, name)), 0o700))
	require.NoError(t, os.WriteFile(filepath.Join(root, name), []byte(text), 0o600))
}

func read(t *testing.T, root, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(root, name))
	require.NoError(t, err)
	return string(text)
}

func succeed(t *testing.T, root string, args ...string) string {
	t.Helper()
	var out strings.Builder
	args = append(args, "--root", root, "--patience", "1m") // A busy machine must not change a verdict.
	require.Zero(t, run(t.Context(), args, &out, &out), out.String())
	return out.String()
}

func TestEachVerdictReachesThePage(t *testing.T) {
	t.Parallel()
	root := fixture(t)
	out := succeed(t, root, "small")
	assert.Regexp(t, `lived +small/small.go:Clamp:\w{6} line 8: n \[> → >=\] limit`, out)
	assert.Regexp(t, `unreached +small/small.go:Double:`, out)
	assert.Regexp(t, `timed out +small/small.go:Signal:`, out)
	assert.Contains(t, out, "not viable: 2")
	assert.Contains(t, out, "TestBroken of small: it fails without a mutant")
	assert.Contains(t, read(t, root, pageFile), "| `small` | 4 | 4 | 1 | 1 | 1 | 1 | 50.0 % | 0 | 2 |  |\n")
	assert.NoDirExists(t, filepath.Join(root, "small", "litter"))

	_, rest, _ := strings.Cut(out, "\nlived ")
	write(t, root, reasonsFile, "`"+strings.Fields(rest)[0]+"` is equivalent.\n")
	assert.Contains(t, succeed(t, root, "--again", "--with", "user"), "== small: 2 mutants")
	manual := read(t, root, pageFile)
	assert.Contains(t, manual, "| `small` | 4 | 4 | 2 | 1 | 1 | 0 | 75.0 % | 1 | 0 | `--with user` |\n")
	assert.Regexp(t, `(?s)^Before\.\n.*After\.\n`, manual)
}

func TestEveryOperatorIsSwitched(t *testing.T) {
	t.Parallel()
	out := succeed(t, fixture(t), "operators", "--workers", "2")
	assert.Contains(t, out, "| `operators` | 50 | 50 | 50 | 0 | 0 | 0 | 100.0 % |")
}

func TestPartOfAPackageIsTriedAndNotRecorded(t *testing.T) {
	t.Parallel()
	root := fixture(t)
	write(t, root, "small/small.go", strings.Replace(read(t, root, "small/small.go"), "n * 2", "n + n", 1))
	write(t, root, "small/new.go", "package small\n\nfunc half(n int) int { return n / 2 }\n")
	assert.Contains(t, succeed(t, root, "small", "--since", "HEAD"), "| 5 | 2 | 0 | 0 | 0 | 2 |")
	assert.Contains(t, succeed(t, root, "small", "--only", ":Clamp:"), "| 5 | 2 | 1 | 0 | 1 | 0 |")
	assert.NoFileExists(t, filepath.Join(root, scoresFile))
}

// interrupter cancels a run at its first output.
type interrupter func()

func (i interrupter) Write(p []byte) (int, error) {
	i()
	return len(p), nil
}

func TestAnInterruptedRunLeavesNothing(t *testing.T) {
	root, temp := fixture(t), t.TempDir()
	t.Setenv("TMPDIR", temp)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	code := run(ctx, []string{"--root", root, "small"}, interrupter(cancel), io.Discard)
	assert.Equal(t, exitInterrupted, code)
	assert.NoFileExists(t, filepath.Join(root, scoresFile))
	left, err := os.ReadDir(temp)
	require.NoError(t, err)
	assert.Empty(t, left)
}

func TestABlockedTestTimesOut(t *testing.T) {
	root := t.TempDir()
	write(t, root, "blocked", "#!/bin/sh\nsleep 3600\n")
	require.NoError(t, os.Chmod(filepath.Join(root, "blocked"), 0o700))
	blocked := []test{{path: "./blocked"}}
	v, _, err := worker{root: root}.run(t.Context(), blocked, "MUTANT=0", 100*time.Millisecond, time.Hour)
	require.NoError(t, err)
	assert.Equal(t, timedOut, v)
}

func TestUsageErrors(t *testing.T) {
	root := fixture(t)
	for args, want := range map[string]string{
		"":                        "name a package",
		"absent":                  "absent is no package",
		"small --with absent":     "absent is no package",
		"small --fast":            "not defined",
		"small --workers 0":       "expected at least 1",
		"small --sample -1":       "expected at least 0",
		"small --budget NaN":      "expected seconds",
		"small --only (":          "--only",
		"small --skip (":          "--skip",
		"small --since absent":    "expected a commit",
		"small --again":           "has no score",
		"small --again --seed 10": "leave out",
	} {
		var errs strings.Builder
		code := run(t.Context(), append(strings.Fields(args), "--root", root), io.Discard, &errs)
		assert.Equal(t, exitUsage, code, args)
		assert.Contains(t, errs.String(), want, args)
	}
}

func TestASampleDependsOnItsSeed(t *testing.T) {
	var all []mutant
	for id := range 100 {
		all = append(all, mutant{id: id, name: fmt.Sprint("m", id)})
	}
	assert.Len(t, sample(all, 10, 1), 10)
	assert.Subset(t, sample(all, 20, 1), sample(all, 10, 1))
	assert.NotEqual(t, sample(all, 10, 1), sample(all, 10, 2))
	assert.Equal(t, all, sample(all, 0, 1))
}

func TestBatchesGrowAndKeepTheBudget(t *testing.T) {
	var tests []test
	for range 8 {
		tests = append(tests, test{wall: time.Second})
	}
	assert.Equal(t, [][]test{tests[:1], tests[:1], tests[:2], tests[:4]}, batches(tests, 0))
	assert.Equal(t, [][]test{tests[:1], tests[:1], tests[:1]}, batches(tests, 3*time.Second))
	assert.Equal(t, [][]test{tests[:1]}, batches(tests, time.Millisecond))
	tests[7].dir = "other"
	assert.Equal(t, [][]test{tests[:1], tests[7:]}, batches(tests, time.Millisecond))
}

func TestTheManualShowsTheRecordedScores(t *testing.T) {
	scores, err := readScores("../..")
	require.NoError(t, err)
	want, err := page("../..", scores)
	require.NoError(t, err)
	assert.Equal(t, want, read(t, "../..", pageFile), "run: bash tools/mutate --table")
}
