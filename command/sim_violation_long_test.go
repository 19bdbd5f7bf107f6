//go:build long

package command

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/cli"
	"paxon/command/internal/shell"
	"paxon/sim"
)

// Without a name for it, the folder has one that is free.
func TestSimNamesTheFolder(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range []string{"violation-broken-minority-0", "violation-broken-minority-0-2"} {
		var out bytes.Buffer
		root := newRootCommand(cli.Program{})
		root.SetOut(&out)
		root.SetErr(&out)
		status := shell.Run(context.Background(), root, []string{"sim", "--variant", "broken/minority"})
		require.Equal(t, shell.StatusFailure, status)
		require.Contains(t, out.String(), name+"/README.txt explains why: ")
		require.FileExists(t, filepath.Join(name, "README.txt"))
	}
}

// A violation leaves a folder, whose schedule shows the same violation again.
func TestSimLeavesAFolder(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "found")
	args := []string{"--variant", "broken/minority", "--seeds", "10", "--out", dir}
	status, out, problems := simulated(t, args...)
	require.Equal(t, shell.StatusFailure, status)
	require.Contains(t, out, dir+"/README.txt explains why: ")
	require.NoFileExists(t, "violation-broken-minority-0")

	trace := filepath.Join(t.TempDir(), "again.ndjson")
	status, out, again := simulated(t, "--replay", filepath.Join(dir, "schedule.json"), "--trace", trace)
	require.Equal(t, shell.StatusFailure, status)
	require.Contains(t, out, " interventions in a run of broken/minority with ")
	require.NotContains(t, out, "matched nothing")
	property, _, _ := strings.Cut(strings.SplitAfterN(problems, ": ", 3)[2], " is violated")
	require.Contains(t, again, "paxon: "+property+" is violated")
	played, err := os.ReadFile(trace)
	require.NoError(t, err)
	left, err := os.ReadFile(filepath.Join(dir, "minimal.ndjson"))
	require.NoError(t, err)
	require.Equal(t, string(left), string(played))

	status, _, problems = simulated(t, args...)
	require.Equal(t, shell.StatusUsage, status)
	require.Contains(t, problems, "--out: "+dir+" exists: expected a name for a folder that does not")
}

func TestSimNamesAnInterventionThatMatchesNothing(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "found")
	simulated(t, "--variant", "broken/minority", "--out", dir)
	found, err := os.ReadFile(filepath.Join(dir, "schedule.json"))
	require.NoError(t, err)
	s, err := sim.ReadSchedule(bytes.NewReader(found))
	require.NoError(t, err)
	s.Variant = "paxos"
	for _, rank := range []int{0, 1} { // Recorded, and by hand.
		s.Interventions = []sim.Intervention{{Act: sim.ActLoss, From: 1, To: 2, Message: "RAED", Rank: rank}}
		var text strings.Builder
		require.NoError(t, s.Write(&text))
		status, out, problems := simulated(t, "--replay", write(t, text.String()))
		require.Zero(t, status, problems)
		require.Regexp(t, "has matched nothing: .*RAED", out)
	}
}

// A schedule of something that was repaired violates nothing.
func TestSimReplaysTheSound(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "found")
	simulated(t, "--variant", "broken/minority", "--out", dir)
	name := filepath.Join(dir, "schedule.json")
	text, err := os.ReadFile(name)
	require.NoError(t, err)
	repaired := strings.Replace(string(text), "broken/minority", "paxos", 1)
	require.NoError(t, os.WriteFile(name, []byte(repaired), 0o600))
	status, out, problems := simulated(t, "--replay", name)
	require.Zero(t, status, problems)
	require.Contains(t, out, "nothing is violated; the schedule was found when ")
}
