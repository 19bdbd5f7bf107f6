//go:build unix

package main

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// scripted is a ground that runs each script once.
func scripted(name string, scripts ...string) *ground {
	return &ground{name: name, unit: "scripts", share: 1, patience: time.Hour, next: func() (job, bool) {
		if len(scripts) == 0 {
			return job{}, false
		}
		j := job{args: []string{"sh", "-c", scripts[0]}, units: 2}
		scripts = scripts[1:]
		return j, true
	}}
}

func newHunt(t *testing.T, grounds ...*ground) (*hunt, *strings.Builder) {
	t.Helper()
	out := new(strings.Builder)
	return &hunt{
		grounds: grounds, workers: 2, duration: time.Hour,
		folder: filepath.Join(t.TempDir(), "findings"), out: out, progress: io.Discard,
	}, out
}

func TestAFindingLeavesAFolderAndTheHuntGoesOn(t *testing.T) {
	const failing = "echo why; echo 7 >left; exit 3"
	h, out := newHunt(t, scripted("good", "true", "echo 1 >left"), scripted("bad", failing, "true"))
	require.ErrorContains(t, h.run(t.Context()), "findings: 1, in "+h.folder)
	folders, err := filepath.Glob(filepath.Join(h.folder, "*"))
	require.NoError(t, err)
	require.Len(t, folders, 1)
	for name, want := range map[string]string{
		"command.txt": "sh -c " + failing + "\n# exit status 3\n", "output.txt": "why\n", "left": "7\n",
	} {
		text, err := os.ReadFile(filepath.Join(folders[0], name))
		require.NoError(t, err)
		assert.Contains(t, string(text), want)
	}
	assert.Contains(t, out.String(), "Finding in "+folders[0])
	assert.Regexp(t, `good +\S+ +0 +2 +4 scripts`, out.String())
	assert.Regexp(t, `bad +\S+ +1 +1 +2 scripts`, out.String())
}

func TestAHuntWithoutFindingsLeavesNothing(t *testing.T) {
	h, _ := newHunt(t, scripted("good", "echo 1 >left"))
	require.NoError(t, h.run(t.Context()))
	assert.NoDirExists(t, h.folder)
}

func TestAGroundThatCannotRunIsNeitherAPassNorAFinding(t *testing.T) {
	for _, named := range []bool{false, true} {
		h, out := newHunt(t, scripted("cuts", "echo 'x_test.go:1: not run: it needs FUSE'; exit 1", "true"))
		h.workers, h.named = 1, named
		if err := h.run(t.Context()); named {
			require.EqualError(t, err, "the ground cuts was not run: it needs FUSE")
		} else {
			require.NoError(t, err)
		}
		assert.Regexp(t, `cuts +\S+ +0 +0 +not run: it needs FUSE\n`, out.String())
		assert.NoDirExists(t, h.folder)
	}
}

func TestAGroundClosesAfterManyFindings(t *testing.T) {
	h, out := newHunt(t, scripted("bad", slices.Repeat([]string{"false"}, 2*mostFindings)...))
	h.workers = 1
	require.Error(t, h.run(t.Context()))
	assert.Equal(t, mostFindings, h.findings)
	assert.Contains(t, out.String(), "The ground bad is closed")
}

func TestAJobThatHangsIsAFinding(t *testing.T) {
	h, out := newHunt(t, scripted("stuck", "ulimit -c 0; exec sleep 1000"))
	h.duration, h.grounds[0].patience = 0, 50*time.Millisecond // The time of the hunt is up long before.
	require.Error(t, h.run(t.Context()))
	assert.Contains(t, out.String(), "no end after 50ms")
}

func TestAnInterruptedJobIsNoFinding(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	h, out := newHunt(t, &ground{name: "endless", share: 1, patience: time.Hour, next: func() (job, bool) {
		time.AfterFunc(20*time.Millisecond, interrupt)
		return job{args: []string{"sleep", "1000"}}, true
	}})
	require.NoError(t, h.run(ctx))
	assert.Contains(t, out.String(), "Interrupted, without a result: sleep 1000")
	assert.NoDirExists(t, h.folder)
}

func TestGroundsGetTheirShares(t *testing.T) {
	endless := func() (job, bool) { return job{}, true }
	small, large := &ground{share: 1, next: endless}, &ground{share: 3, next: endless}
	h := hunt{grounds: []*ground{small, large}, end: time.Now().Add(time.Hour), progress: io.Discard}
	for range 40 {
		g, _ := h.take()
		g.running, g.spent = 0, g.spent+time.Second
	}
	assert.Equal(t, 10*time.Second, small.spent)

	h.end = time.Now()
	g, _ := h.take()
	assert.Nil(t, g, "no further job begins after the end")
}

func TestTheSeedDeterminesTheJobs(t *testing.T) {
	clone := t.TempDir()
	const tests = "//go:build hunt\n\npackage p\nfunc TestX() {}\nfunc FuzzX() {}\n"
	require.NoError(t, os.WriteFile(filepath.Join(clone, "p_test.go"), []byte(tests), 0o600))
	jobs := func(seed uint64) (lines []string) {
		all, err := grounds(clone, seed)
		require.NoError(t, err)
		for _, g := range all {
			for range 3 {
				if j, ok := g.next(); ok {
					lines = append(lines, strings.Join(j.args, " "))
				}
			}
		}
		return lines
	}
	first := jobs(100)
	assert.Equal(t, first, jobs(100))
	assert.NotEqual(t, first, jobs(101))
	assert.Subset(t, first, []string{
		"paxon sim --part caspaxos --processes 5 --seed 100 --seeds 40000",
		"paxon sim --part caspaxos --processes 5 --seed 40100 --seeds 40000",
		"bash " + clone + "/.ci/fuzz 20000x .",
		"go test -C " + clone + " -tags hunt -count=1 -timeout 0 -run ^TestX$",
		"bash " + clone + "/.ci/tests sweeps",
		"go test -C " + clone + " -tags long -count=1 ./internal/tooling/torture " +
			"-run ^TestTheStoreIsTimely$ -seed 100 -cuts 40",
	})
}

// commandsOf lists all jobs of a ground that repeats none.
func commandsOf(t *testing.T, name string) (commands []string) {
	t.Helper()
	all, err := grounds("../../..", 1)
	require.NoError(t, err)
	named := all[slices.IndexFunc(all, func(g *ground) bool { return g.name == name })]
	for j, ok := named.next(); ok; j, ok = named.next() {
		command := strings.Join(j.args, " ")
		require.NotContains(t, commands, command)
		commands = append(commands, command)
	}
	return commands
}

func TestMistakes(t *testing.T) {
	for _, c := range []struct{ args, seed, want string }{
		{"", "", "no minutes: expected bash .ci/hunt MINUTES"},
		{"45m", "", `"45m" minutes: expected a number`},
		{"0", "", "above 0"},
		{"NaN", "", "above 0"},
		{"1", "-1", "SEED=-1: expected a whole number"},
		{"1 lions", "", `unknown ground "lions": expected one of compositions, listed, `},
	} {
		status, err := run(t.Context(), strings.Fields(c.args), c.seed, io.Discard, io.Discard)
		assert.Equal(t, 2, status, c.args)
		assert.ErrorContains(t, err, c.want)
	}
}
