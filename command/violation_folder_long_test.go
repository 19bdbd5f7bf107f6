//go:build long

package command_test

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/violation"
	"paxon/examples/preferred"
	"paxon/seasons"
	"paxon/sim"
	"paxon/sim/replay"
	"paxon/sim/shrink"
	"paxon/sim/tell"
)

// The README tells how two values came to be decided, delivered or expected. Its violation is that of the
// schedule.
func TestWhy(t *testing.T) {
	for name, expected := range map[string]string{
		"ack-before-force": `p\d decided \["m\d+"\] in L\d, which p\d and p\d had acknowledged\. ` +
			`p\d crashed before \["m\d+"\] was on disk, and restarted without it\. ` +
			`p\d then read ⊥ from p\d and p\d, and decided \["m\d+"\] in L\d\.`,
		"half": `p\d decided \["m\d+"\] in L\d, which p\d and p\d had acknowledged\. ` +
			`The quorums of .* do not intersect\. p\d then read ⊥ from p\d and p\d, and decided \["m\d+"\]`,
		"summer-one-disk": `p\d decided \["m\d+"\] in L\d, which disk \d had acknowledged\. ` +
			`The quorums of .* do not intersect\. p\d then read ⊥ from disk \d, and decided \["m\d+"\]`,
		"delivered-before-decided": `p\d delivered \["m\d+"\] in L\d\. ` +
			`No propose had decided L\d when p\d delivered it\. p\d then delivered \["m\d+"\]`,
		"winter-nacks":         `p\d refused it: nackWRITE`,
		"last-decision-missed": `All faults ended after \S+\. The run went on for another \S+s, and `,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := filepath.Join(t.TempDir(), "found")
			_, err := found(t, name).Leave(dir)
			require.NoError(t, err)
			readme, err := os.ReadFile(filepath.Join(dir, "README.txt"))
			require.NoError(t, err)
			require.Regexp(t, expected, strings.Join(strings.Fields(string(readme)), " "))
			s, v, err := replay.Read(filepath.Join(dir, "schedule.json"))
			require.NoError(t, err)
			shown := s.Play(v, nil).Violation
			require.Contains(t, string(readme),
				shown.Property+" does not hold.\n\n    "+tell.Pretty(shown.Detail)+"\n")
		})
	}
}

// The test in the folder passes for what is broken on purpose, and fails for what is not.
func TestTheTest(t *testing.T) {
	for verdict, broken := range map[string]string{"ok": "something", "FAIL": ""} {
		c := found(t, "minority")
		c.Broken = broken
		dir := filepath.Join(t.TempDir(), "found")
		_, err := c.Leave(dir)
		require.NoError(t, err)
		test := exec.CommandContext(t.Context(), "go", "test", filepath.Join(dir, "schedule_test.go"))
		out, _ := test.CombinedOutput()
		require.True(t, strings.Contains(string(out), verdict), "%s", out)
	}
}

// The test of a variant that only its program knows needs its seasons, and then shows the violation.
func TestSeasonOfOnesOwn(t *testing.T) {
	v, err := seasons.Compose(preferred.Season(2, 1))
	require.NoError(t, err)
	run := sim.DefaultConfig(v, 3)
	run.Steps = 100
	dir := filepath.Join(t.TempDir(), "found")
	_, err = violation.Case{Run: run, Command: "mine sim --seed 0", Program: "mine"}.Leave(dir)
	require.NoError(t, err)
	readme, err := os.ReadFile(filepath.Join(dir, "README.txt"))
	require.NoError(t, err)
	require.Contains(t, string(readme), "\n    mine sim --replay schedule.json --trace again.ndjson\n")
	require.Contains(t, string(readme), "in the module of mine, once schedule_test.go has its seasons:")

	name := filepath.Join(dir, "schedule_test.go")
	text, err := os.ReadFile(name)
	require.NoError(t, err)
	given := strings.NewReplacer(
		"catalog.New()", "catalog.New(preferred.Season(2, 1))",
		`"paxon/seasons/catalog"`, `"paxon/examples/preferred"; "paxon/seasons/catalog"`,
	).Replace(string(text))
	require.NoError(t, os.WriteFile(name, []byte(given), 0o600))
	out, err := exec.CommandContext(t.Context(), "go", "test", name).CombinedOutput()
	require.Error(t, err)
	require.Contains(t, string(out), sim.Termination, "%s", out)
}

// A minimising that is ended says so.
func TestEnded(t *testing.T) {
	c := found(t, "clients-forgotten")
	c.Progress = func(p shrink.Progress, _ int) bool { return p.Plays < 5 }
	dir := filepath.Join(t.TempDir(), "found")
	report, err := c.Leave(dir)
	require.NoError(t, err)
	require.False(t, report.Complete)
	readme, err := os.ReadFile(filepath.Join(dir, "README.txt"))
	require.NoError(t, err)
	require.Contains(t, string(readme), "Perhaps fewer would do: only 5 runs were tried.")
}

func TestLeave(t *testing.T) {
	c := found(t, "holes-stay")
	plays := 0
	c.Progress = func(p shrink.Progress, most int) bool {
		plays++
		require.Equal(t, plays, p.Plays)
		require.LessOrEqual(t, plays, most)
		return true
	}
	dir := filepath.Join(t.TempDir(), "found")
	report, err := c.Leave(dir)
	require.NoError(t, err)
	require.Equal(t, plays, report.Plays)
	require.Less(t, report.After, 10)
	require.Greater(t, report.Before, 100)

	entries, err := os.ReadDir(dir)
	require.NoError(t, err)
	var names []string
	for _, e := range entries {
		names = append(names, e.Name())
	}
	require.Equal(t, []string{
		"README.txt", "minimal.ndjson", "minimal.svg", "run.ndjson", "schedule.json",
		"schedule_test.go",
	}, names)
	siblings, err := os.ReadDir(filepath.Dir(dir))
	require.NoError(t, err)
	require.Len(t, siblings, 1, "something half-written stays")

	replay.Falls(t, filepath.Join(dir, "schedule.json"))
	for _, trace := range []string{"minimal.ndjson", "run.ndjson"} {
		text, err := os.ReadFile(filepath.Join(dir, trace))
		require.NoError(t, err)
		last := text[bytes.LastIndexByte(bytes.TrimSpace(text), '\n'):]
		require.Contains(t, string(last), `"event":"violation"`)
	}
	readme, err := os.ReadFile(filepath.Join(dir, "README.txt"))
	require.NoError(t, err)
	for _, part := range []string{
		"TO2 Agreement does not hold.", "broken/holes-stay with 3 processes",
		"broken on purpose: ", "are enough", "p1 crashes", "paxon sim --seed 1",
		"--replay schedule.json", "paxon teach schedule.json",
	} {
		require.Contains(t, string(readme), part)
	}
}
