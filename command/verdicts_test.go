package command

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/shell"
	"paxon/seasons/catalog"
	"paxon/sim"
)

func TestExploreChoosesItsParts(t *testing.T) {
	const consensus = "--part consensus; --part consensus --crashes 1 --recoveries 1 --max-states 500; "
	for line, wanted := range map[string]string{
		"paxos": consensus + "parts that ran: registers, consensus",
		"multi": consensus + "--part broadcast; " +
			"parts that ran: registers, consensus, broadcast",
		"broken/generalized-longest": "--part broadcast; parts that ran: registers, consensus, broadcast",
		"mencius --part register": "parts that ran: registers; " +
			"NOT COVERED: consensus, broadcast, which mencius has changed",
	} {
		args := strings.Fields("--max-states 500 --variant " + line)
		status, out, problems := explored(t.Context(), t, args...)
		require.Zero(t, status, problems)
		var said []string
		for text := range strings.Lines(out) {
			if strings.HasPrefix(text, "--part") || strings.HasPrefix(text, "parts") ||
				strings.HasSuffix(text, "has changed\n") {
				text, _, _ = strings.Cut(text, " --broadcasts 1,1 ")
				said = append(said, strings.TrimSpace(text))
			}
		}
		require.Equal(t, wanted, strings.Join(said, "; "), line)
	}
	status, _, problems := explored(t.Context(), t, "--variant", "spring")
	require.Equal(t, shell.StatusUsage, status)
	require.Contains(t, problems, "changes only leader election")

	status, _, problems = explored(t.Context(), t, "--variant", "broken/stable-at-once",
		"--out", filepath.Join(t.TempDir(), "found"))
	require.Equal(t, shell.StatusFailure, status)
	require.Contains(t, problems, "TO6")

	status, _, problems = explored(t.Context(), t, "--variant", "paxos", "--property", "TO4",
		"--max-states", "9")
	require.Equal(t, shell.StatusFailure, status)
	require.Contains(t, problems, "it has checked nothing")
}

func TestExploreKnowsThePropertiesOfAVariant(t *testing.T) {
	status, out, problems := explored(t.Context(), t, "--variant", "mencius", "--part", "tob",
		"--property", "ME1", "--max-states", "500")
	require.Zero(t, status, problems)
	require.Contains(t, out, "checked: ME1\n")

	schedule := filepath.Join(t.TempDir(), "schedule.txt")
	head := "variant: mencius\npart: broadcast\nprocesses: 3\nrounds: 1\ninstances: 1\nbroadcasts: 1\n" +
		"fixed-rand: true\nproperty: ME1\n"
	require.NoError(t, os.WriteFile(schedule, []byte(head), 0o600))
	status, _, problems = explored(t.Context(), t, "--schedule", schedule)
	require.Zero(t, status, problems)
}

func TestSimListsOnlyWhatItsRunsHaveJudged(t *testing.T) {
	checked := func(args ...string) string {
		status, out, problems := simulated(t, args...)
		require.Zero(t, status, problems)
		_, list, _ := strings.Cut(out, "checked: ")
		return list
	}
	require.NotContains(t, checked("--seed", "0", "--seeds", "1"), "FO1")
	require.Contains(t, checked("--seed", "0", "--seeds", "2"), "FO1")
	require.NotContains(t, checked("--seeds", "1", "--broadcasts", "0", "--edits", "0"), "CA")
	require.Regexp(t, "GP1, .* TO6, .*\nrelaxed: any copies\ndocs/properties.md ",
		checked("--variant", "generalized", "--seeds", "1"))
}

func TestSimListsTheChecksOfJoins(t *testing.T) {
	status, out, problems := simulated(t, "--joins", "--part", "machine", "--seeds", "3")
	require.Zero(t, status, problems)
	require.Contains(t, out, "SM7, ST1, ST2, ST3, ST4")
	require.NotContains(t, out, "OM1", "no run of a machine demands a leader")
}

func TestVerdictsNameUnsentMessages(t *testing.T) {
	status, out, problems := simulated(t, "--variant", "raft", "--broadcasts", "0", "--faults", "none")
	require.Zero(t, status, problems)
	require.Contains(t, out, "\nnever sent: register.Read, ")
	require.NotContains(t, out, "omega.Heartbeat")

	status, out, problems = explored(t.Context(), t, "--variant", "votes", "--part", "tob",
		"--max-depth", "1")
	require.Zero(t, status, problems)
	require.Regexp(t, `NOT COVERED: votes\..*, which votes has added and never sent`, out)
}

func TestExploreStatesItsBounds(t *testing.T) {
	status, out, problems := explored(t.Context(), t, "--variant", "broken/promise-lost", "--workers", "1",
		"--out", filepath.Join(t.TempDir(), "found"))
	require.Equal(t, shell.StatusFailure, status)
	require.Contains(t, out, "2 proposers, 1 round, 1 instance, no crash, no restart, no timer\n")
	require.Contains(t, out, "more crashes (--crashes 1 --recoveries 1), timers (--timers)")
	require.Contains(t, problems, "RWC", "the second search has a crash")
}

// The seeds have aim, edits, and ordered, thin and uneven links.
func TestSimRepeatsTheUsualRun(t *testing.T) {
	v, err := catalog.ByName("multi+spring")
	require.NoError(t, err)
	for _, seed := range []uint64{1, 5, 13, 27} {
		file, usual := filepath.Join(t.TempDir(), "run.ndjson"), bytes.Buffer{}
		status, _, problems := simulated(t, "--variant", v.Name, "--seed", fmt.Sprint(seed), "--trace", file)
		require.Zero(t, status, problems)
		trace := sim.NewTrace(&usual)
		sim.Run(sim.UsualConfig(v, 3), seed, trace)
		require.NoError(t, trace.Err())
		printed, err := os.ReadFile(file)
		require.NoError(t, err)
		require.True(t, bytes.Equal(printed, usual.Bytes()), "seed %d", seed)
	}
}

func TestSimSaysThatNothingWasDelivered(t *testing.T) {
	const caveat = "no message was delivered, so no order was checked"
	_, out, _ := simulated(t, "--broadcasts", "0")
	require.Contains(t, out, caveat)
	_, out, _ = simulated(t)
	require.NotContains(t, out, caveat)
	_, out, _ = simulated(t, "--part", "machine", "--broadcasts", "0")
	require.Contains(t, out, "but no client sent a command")
}

func TestExploreRefusesAPropertyOfAPartThatDoesNotRun(t *testing.T) {
	status, _, problems := explored(t.Context(), t, "--part", "consensus", "-n", "2", "--property", "TO1")
	require.Equal(t, 1, status)
	require.Contains(t, problems, "so it has checked nothing")
}
