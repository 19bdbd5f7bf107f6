package command

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/cli"
	"paxon/command/internal/shell"
)

// explored carries out "paxon explore" with arguments.
func explored(ctx context.Context, t *testing.T, args ...string) (status int, out, problems string) {
	t.Helper()
	var stdout, stderr bytes.Buffer
	root := newRootCommand(cli.Program{})
	root.SetOut(&stdout)
	root.SetErr(&stderr)
	status = shell.Run(ctx, root, append([]string{"explore"}, args...))
	return status, stdout.String(), stderr.String()
}

func TestExploreIsComplete(t *testing.T) {
	status, out, problems := explored(t.Context(), t, "--variant", "crash-stop", "--crashes", "1")
	require.Zero(t, status, problems)
	require.Contains(t, out, "complete: 9421 states, 79078 transitions, depth ")
}

func TestExploreIsCut(t *testing.T) {
	for flag, cut := range map[string]string{
		"--max-states=10": "cut at 10 states: ", "--max-depth=2": "cut at 2 choices: ",
		"--max-memory=1": "cut at 1 MB: ",
	} {
		status, out, problems := explored(t.Context(), t, "--variant", "crash-stop", flag)
		require.Zero(t, status, problems)
		require.Contains(t, out, cut)
		require.Contains(t, out, "not seen until then: ")
	}
}

// A complete search fails if something never happens that must happen in some run.
func TestExploreDemandsMarks(t *testing.T) {
	status, _, problems := explored(t.Context(), t, "--variant", "crash-stop", "--rounds", "0")
	require.Equal(t, shell.StatusFailure, status)
	require.Contains(t, problems, "the search is complete, and in no run: decides; ")
}

func TestExploreIsInterrupted(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	status, out, _ := explored(ctx, t, "--variant", "paxos")
	require.Equal(t, shell.StatusInterrupted, status)
	require.Contains(t, out, "cut at interrupted: 1 states")
}

// A violation leaves a folder, whose schedule shows the same violation again.
func TestExploreLeavesAFolder(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "found")
	status, out, found := explored(t.Context(), t, "--variant", "broken/minority", "--out", dir,
		"--property", "CA")
	require.Equal(t, shell.StatusFailure, status)
	require.Contains(t, out, dir+": why, in ")
	for _, name := range []string{
		"README.txt", "minimal.ndjson", "minimal.svg", "schedule.txt", "schedule_test.go",
	} {
		require.FileExists(t, filepath.Join(dir, name))
	}
	trace := filepath.Join(t.TempDir(), "again.ndjson")
	schedule := filepath.Join(dir, "schedule.txt")
	status, _, again := explored(t.Context(), t, "--schedule", schedule, "--trace", trace)
	require.Equal(t, shell.StatusFailure, status)
	require.Equal(t, found, again)
	require.Contains(t, again, "CA Agreement is violated: ")
	played, err := os.ReadFile(trace)
	require.NoError(t, err)
	left, err := os.ReadFile(filepath.Join(dir, "minimal.ndjson"))
	require.NoError(t, err)
	require.Equal(t, string(left), string(played))

	text, err := os.ReadFile(schedule)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(schedule,
		[]byte(strings.Replace(string(text), "\n\n", "\n\np9 sings\n", 1)), 0o600))
	status, _, problems := explored(t.Context(), t, "--schedule", schedule)
	require.Equal(t, shell.StatusUsage, status)
	require.Contains(t, problems, `schedule.txt:13: "p9 sings" is none of the `)
}

func TestExploreUsage(t *testing.T) {
	for _, c := range []struct{ args, expected string }{
		{"--variant autumn", `unknown variant "autumn": expected one of`},
		{"--part machine --scene none", `scene "none": expected one of save, retry`},
		{"--part machine --machine tape", `machine "tape": expected one of memory, durable, buffered`},
		{"--part machine --rounds 2", "rounds of part machine: expected none"},
		{"--part machine --instances 2", "instances of part machine: expected none"},
		{"--part machine -n 4", "4 processes of part machine: expected 3"},
		{"--part machine --variant summer", "expected a variant without shared disks"},
		{"--part machine --variant crash-stop --scene emptied", "expected a variant whose processes restart"},
		{"--liar 2", "liar of fall+spring: expected a Byzantine variant"},
		{"--variant byzantine --part broadcast", "part broadcast of byzantine: expected part consensus"},
		{"--variant byzantine --rounds 2", "rounds of byzantine: expected only a liar, views and crashes"},
		{"--variant byzantine --views 2", "views [2]: expected up to 4, ascending from 1"},
		{"--scene fetch", "scene of part consensus: it is for part machine"},
		{"--part leader", `part "leader": expected register, consensus, broadcast, caspaxos or machine`},
		{"--part caspaxos --changes sing", `unknown change "sing": expected some of append, `},
		{"--part caspaxos --changes members=21", "members=21: expected processes in ascending order"},
		{"--changes append", "they are for part caspaxos"},
		{"--property XY", `unknown property "XY": expected one of ["RWA Read-write-abort" `},
		{"--without magic", `unknown reduction "magic": expected some of self, dead, storage, symmetry`},
		{"--processes 10", "processes 10: expected 1 to 9"},
		{"--proposers 4", "--proposers 4: expected 1 to 3"},
		{"--rounds 1,1,1,1", "rounds, broadcasts, elections or beats [1 1 1 1] of 3 processes"},
		{"--rounds x", `--rounds: "x": expected a number of 0 to 65535`},
		{"--part tob --proposers 3", "--proposers with part broadcast of fall+spring: it is for registers"},
		{"--variant byzantine --proposers 3", "it is for registers and consensus without a liar"},
		{"--rounds 1,0,1 --proposers 3", "--proposers 3 with --rounds 1,0,1, which has 2 proposers"},
		{"--part caspaxos --rounds 5", "of part caspaxos: they are for other parts"},
		{"--part caspaxos --instances 4", "--instances 4 with --part caspaxos: expected 1"},
		{"--part register --recoveries 1", "--recoveries 1 without a crash"},
		{"--part tob --broadcasts 2 --handed 1", "expected one message, or together 2"},
		{"--table --part caspaxos --max-states 9", "--table with --max-states: expected only --part"},
		{"--part tob --together 2", "--together 2 with 1 message: expected more"},
		{"--part consensus --as-printed", "--as-printed without a restart"},
		{"--part caspaxos --variant winter --quorums 3,1", "--quorums with winter, whose quorums"},
		{"--part caspaxos --variant quorums=3:1", "which has its own quorums: expected --quorums"},
		{"--workers 0", "--workers 0"},
		{"--trace x", "--trace: expected --schedule with it"},
		{"--schedule x --crashes 1", "--schedule with --crashes: expected no other flag but --trace"},
		{"--schedule missing.txt", "read the schedule: open missing.txt"},
		{"more", `argument "more": expected none`},
	} {
		status, _, problems := explored(t.Context(), t, strings.Fields(c.args)...)
		require.Equal(t, shell.StatusUsage, status, c.args)
		require.Contains(t, problems, c.expected)
	}
}

// A Byzantine variant gets enough processes, a liar and two views.
func TestExploreWithALiar(t *testing.T) {
	status, out, _ := explored(t.Context(), t, "--variant", "byzantine+fall", "--crashes=1", "--recoveries=1")
	require.Zero(t, status)
	require.Contains(t, out, "complete: 1865 states")
}

// CASPaxos is searched on the registers of paxos, and by the changes that are asked for.
func TestExploreCASPaxos(t *testing.T) {
	status, out, problems := explored(t.Context(), t, "--part", "caspaxos", "--processes", "2")
	require.Equal(t, 0, status, problems)
	require.Contains(t, out, "complete: 273 states, ")
}

func TestExploreSuspicions(t *testing.T) {
	search := func(more string) string {
		const mencius = "--variant mencius --part broadcast --processes 2 --broadcasts 1 --elections 1 "
		_, out, problems := explored(t.Context(), t, strings.Fields(mencius+more)...)
		states := regexp.MustCompile(`complete: \d+ states`).FindString(out)
		require.NotEmpty(t, states, problems)
		return states
	}
	require.Equal(t, search(""), search("--suspicions 1"))
	require.NotEqual(t, search(""), search("--suspicions 0"))
	require.NotEqual(t, search(""), search("--suspicions 2"))
	for args, says := range map[string]string{
		"--suspicions -1":                                       "--suspicions -1: expected at least 0",
		"--suspicions 1 --part caspaxos":                        "expected none with part caspaxos",
		"--suspicions 1 --variant byzantine+fall --processes 4": "or beside a liar",
	} {
		status, _, problems := explored(t.Context(), t, strings.Fields(args)...)
		require.NotZero(t, status, args)
		require.Contains(t, problems, says)
	}
}

func TestExploreNamesWhatItAssumes(t *testing.T) {
	status, out, problems := explored(t.Context(), t, "--variant", "paxos", "--proposers", "1")
	require.Zero(t, status, problems)
	for _, omission := range []string{"(--without self)", "several inputs in one Turn", "Settle and Forget"} {
		require.Contains(t, out, omission)
	}
	require.NotContains(t, out, "searched again")
}

// An answer to an earlier incarnation tells a broadcast of an instance to fill.
func TestExploreSaysThatItHasSearchedAgain(t *testing.T) {
	status, out, problems := explored(t.Context(), t, "--variant", "winter", "--part", "broadcast",
		"--crashes", "1", "--recoveries", "1")
	require.Zero(t, status, problems)
	require.Contains(t, out, "\n  searched again, with all late messages: a late ack")
}
