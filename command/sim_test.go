package command

import (
	"bytes"
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/cli"
	"paxon/command/internal/shell"
	"paxon/seasons/catalog"
	"paxon/sim"
)

// simulated carries out "paxon sim" with arguments, where a folder may be left.
func simulated(t *testing.T, args ...string) (status int, out, problems string) {
	t.Helper()
	t.Chdir(t.TempDir())
	var stdout, stderr bytes.Buffer
	root := newRootCommand(cli.Program{})
	root.SetOut(&stdout)
	root.SetErr(&stderr)
	status = shell.Run(context.Background(), root, append([]string{"sim"}, args...))
	return status, stdout.String(), stderr.String()
}

func TestSimReportsRuns(t *testing.T) {
	status, out, problems := simulated(t, "--seeds", "20", "--variant", "crash-stop", "-n", "5")
	require.Zero(t, status, problems)
	require.Contains(t, out, "20 runs of crash-stop with 5 processes")
	require.Empty(t, problems)
}

func TestSimTraces(t *testing.T) {
	name := filepath.Join(t.TempDir(), "run.ndjson")
	status, _, problems := simulated(t, "--seed", "3", "--trace", name)
	require.Zero(t, status, problems)
	trace, err := os.ReadFile(name)
	require.NoError(t, err)
	for line := range strings.Lines(string(trace)) {
		var e sim.TraceEvent
		require.NoError(t, json.Unmarshal([]byte(line), &e))
		require.NotEmpty(t, e.Event)
	}
	require.NoFileExists(t, name+".partial")
}

func TestSimViolation(t *testing.T) {
	name := filepath.Join(t.TempDir(), "run.ndjson")
	status, _, problems := simulated(t, "--seed", "3", "--steps", "100")
	require.Equal(t, shell.StatusFailure, status)
	require.Contains(t, problems, sim.Termination)
	_, replay, found := strings.Cut(problems, "Replay it: paxon sim ")
	require.True(t, found, problems)

	args := strings.Fields(strings.Replace(replay, "run.ndjson", name, 1))
	again, _, same := simulated(t, args...)
	require.Equal(t, shell.StatusFailure, again)
	require.Equal(t, problems, same, "the replay shows something else")
	require.FileExists(t, name, "a run with a violation has a trace all the same")
}

// Seed 1 is aimed unless a flag says otherwise, and the command that replays it keeps the flag.
func TestSimAims(t *testing.T) {
	traces := map[string]string{}
	for _, flag := range []string{"", "--aim all", "--aim none"} {
		name := filepath.Join(t.TempDir(), "run.ndjson")
		status, _, problems := simulated(t, strings.Fields("--seed 1 --trace "+name+" "+flag)...)
		require.Zero(t, status, problems)
		trace, err := os.ReadFile(name)
		require.NoError(t, err)
		traces[flag] = string(trace)
	}
	require.True(t, traces[""] == traces["--aim all"] && traces[""] != traces["--aim none"])

	_, _, problems := simulated(t, "--seed", "1", "--steps", "100", "--aim", "none")
	require.Regexp(t, "Replay it: paxon sim .* --aim none ", problems)
}

func TestSimUsage(t *testing.T) {
	for _, c := range []struct{ args, expected string }{
		{"--variant autumn", `unknown variant "autumn": expected one of`},
		{"--processes 0", "--processes 0: expected 1 to 63"},
		{"--processes 64", "--processes 64: expected 1 to 63"},
		{"--aim high", `--aim "high": expected some, all or none`},
		{"--seeds 0", "--seeds 0: expected at least 1"},
		{"--faults rain", `unknown fault "rain": expected all, none, or some of loss`},
		{"--seeds 2 --trace x", "--trace with --seeds 2, --variant fall+spring, --part tob"},
		{"--part register --trace x", "--part register: expected a single --seed"},
		{"--variant all --trace x", "--variant all, --part tob: expected a single --seed"},
		{"--part leader", `--part "leader": expected tob, consensus, register or all`},
		{"--part register --faults loss", "--faults with --part register: it is for --part tob"},
		{"--variant broken/promise-lost --part register --faults none", "--faults with --part register"},
		{"--part caspaxos -n 9", "--processes 9 with --part caspaxos: expected 1 to 5"},
		{"--variant fast --edits 3", "--edits with fast, where "},
		{"--links uneven --part machine", "--links uneven with joins, liars or a machine"},
		{"--links uneven --faults loss", "expected crashes and partitions"},
		{"--links uneven --aim all", "--aim all with --links uneven"},
		{"--seed 18446744073709551615 --seeds 2", "expected the last seed to fit into 64 bits"},
		{"--broadcasts -1", "--broadcasts -1"},
		{"--together -1", "--together -1"},
		{"--duration 0s", "--duration 0s"},
		{"surplus", `argument "surplus": expected none`},
	} {
		status, out, problems := simulated(t, strings.Fields(c.args)...)
		require.Equal(t, shell.StatusUsage, status, c.args)
		require.Contains(t, problems, c.expected)
		require.Empty(t, out)
	}
}

func TestSimTraceNotWritten(t *testing.T) {
	status, _, problems := simulated(t, "--trace", filepath.Join(t.TempDir(), "none", "run.ndjson"))
	require.Equal(t, shell.StatusFailure, status)
	require.Contains(t, problems, "write the trace")
}

func TestSimParts(t *testing.T) {
	status, out, problems := simulated(t, "--part", "consensus", "--seeds", "30", "--variant", "winter")
	require.Zero(t, status, problems)
	require.Contains(t, out, "30 runs of the consensus of winter with 3 processes")
	require.Contains(t, out, "(per core: ")

	status, out, problems = simulated(t, "--part", "caspaxos", "-n", "5")
	require.Zero(t, status, problems)
	require.Contains(t, out, " with up to 5 acceptors at the start: ")
}

func TestSimEverything(t *testing.T) {
	status, out, problems := simulated(t, "--part", "all", "--variant", "all", "--seeds", "3")
	require.Zero(t, status, problems)
	all := append(catalog.Variants(), catalog.Family()...)
	for _, e := range all {
		require.Contains(t, out, e.Name)
	}
	const whole = 4 // The Byzantine variants and raft run no part alone.
	require.Equal(t, len(all)-whole, strings.Count(out, " register "))
	require.Contains(t, out, strconv.Itoa(3*(3*len(all)-2*whole)), "the sum of all runs is missing")
}

func TestSimLiars(t *testing.T) {
	for args, expected := range map[string]string{
		"--variant byzantine --liars 1 --seeds 3":         "3 runs of byzantine with 4 processes",
		"--variant byzantine --liars 2 --lies mute,forge": "1 runs of byzantine with 7 processes",
		"--variant byzantine+fall --lies none --liars 1":  "with 4 processes",
		"--variant all --liars 1":                         "byzantine=leaderless+fall (6 processes)",
	} {
		status, out, problems := simulated(t, strings.Fields(args)...)
		require.Zero(t, status, problems)
		require.Contains(t, out, expected)
	}
	for args, expected := range map[string]string{
		"--liars 1": "fall+spring assumes that no process lies",
		"--variant byzantine --liars 2 --processes 6": "2 of 6 processes lie: expected 0 to 1",
		"--variant byzantine --liars -1":              "--liars -1",
		"--variant all --liars 2 --processes 4":       "no variant tolerates so many",
		"--variant byzantine --lies mute":             "expected --liars 1 or more",
		"--variant byzantine --liars 1 --lies fib":    `unknown lie "fib"`,
		"--variant byzantine --part register":         "its rounds are views",
	} {
		status, _, problems := simulated(t, strings.Fields(args)...)
		require.Equal(t, shell.StatusUsage, status, args)
		require.Contains(t, problems, expected)
	}
}

// A part alone that is broken is found, and the replay shows it again, with its last events.
func TestSimPartViolation(t *testing.T) {
	args := []string{"--variant", "broken/minority", "--part", "register", "--seeds", "2000"}
	status, out, problems := simulated(t, args...)
	require.Equal(t, shell.StatusFailure, status, out)
	_, replay, found := strings.Cut(problems, "Replay it: paxon sim ")
	require.True(t, found, problems)
	require.Contains(t, problems, "the events before")
	again, _, same := simulated(t, strings.Fields(replay)...)
	require.Equal(t, shell.StatusFailure, again)
	require.Equal(t, problems, same, "the replay shows something else")
}

func TestSimCoverage(t *testing.T) {
	status, out, problems := simulated(t, "--coverage", "--part", "register", "--seeds", "500")
	require.Zero(t, status, problems)
	require.Contains(t, out, sim.PutLost.String())

	status, _, problems = simulated(t, "--coverage", "--seeds", "3", "--faults", "loss")
	require.Equal(t, shell.StatusFailure, status)
	require.Contains(t, problems, "3 runs of fall+spring never showed")
	require.Contains(t, problems, sim.Restarted.String())
}

// An interruption before the first run prints nothing.
func TestSimInterrupted(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	var stdout, stderr bytes.Buffer
	root := newRootCommand(cli.Program{})
	root.SetOut(&stdout)
	root.SetErr(&stderr)
	status := shell.Run(ctx, root, []string{"sim", "--variant", "all", "--seeds", "100000000"})
	require.Equal(t, shell.StatusInterrupted, status)
	require.Regexp(t, `^interrupted after 0 of \d+ runs: .*\n$`, stdout.String(), "nothing was done")
}

func TestSimOfMachines(t *testing.T) {
	status, out, problems := simulated(t, "--part", "machine", "--variant", "winter", "--seeds", "3")
	require.Zero(t, status, problems)
	require.Contains(t, out, "3 runs of the machine of winter")

	status, _, problems = simulated(t, "--part", "machine", "--faults", "none", "--coverage")
	require.Equal(t, 1, status)
	require.Contains(t, problems, "state emptied")

	status, _, problems = simulated(t, "--variant", "broken/reads-unapplied", "--seeds", "50")
	require.Equal(t, 1, status)
	require.Contains(t, problems, "SM3 Latest is violated")
	_, again, _ := strings.Cut(problems, " sim ")
	_, _, replayed := simulated(t, strings.Fields(again)...)
	require.Equal(t, problems, replayed)
	require.FileExists(t, "run.ndjson")

	status, _, problems = simulated(t, "--variant", "broken/mark-apart", "--part", "tob")
	require.Equal(t, 2, status)
	require.Contains(t, problems, "expected --part machine")
}
