package command

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/command/internal/shell"
)

// shallow is the output of searches that end after one choice.
func shallow(t *testing.T, flags string) string {
	t.Helper()
	status, out, problems := explored(t.Context(), t, strings.Fields("--max-depth 1 --variant "+flags)...)
	require.Zero(t, status, "%s: %s", flags, problems)
	return out
}

// linesAfter has the rest of each line of an output that begins with a pattern.
func linesAfter(out, pattern string) (rests []string) {
	for _, match := range regexp.MustCompile("(?m)^"+pattern+"(.*)$").FindAllStringSubmatch(out, -1) {
		rests = append(rests, match[1])
	}
	return rests
}

func TestAFlagOfExploreReplacesOnlyItsOwnDefault(t *testing.T) {
	const (
		crash     = "consensus --crashes 1 --recoveries 1 --max-states 50000"
		contended = "broadcast --broadcasts 1,1 --elections 1,1 --instances 2"
	)
	for flags, searches := range map[string][]string{
		"raft --elections 2,1":   {"broadcast --broadcasts 1,1 --elections 2,1 --instances 2"},
		"raft --broadcasts 2":    {"broadcast --broadcasts 2 --elections 1,1 --instances 2"},
		"raft --instances 3":     {"broadcast --broadcasts 1,1 --elections 1,1 --instances 3"},
		"raft --timers":          {contended},
		"raft --recoveries 1":    {contended},
		"multi --timers":         {"consensus", crash, contended},
		"multi --proposers 3":    {"consensus", crash, contended},
		"multi --rounds 2,1":     {"consensus", crash, contended},
		"multi --beats 1":        {"consensus", crash, contended},
		"paxos --crashes 1":      {"consensus", crash},
		"paxos --crashes 0":      {"consensus"},
		"paxos --processes 1":    {"consensus", crash},
		"paxos --recoveries 2":   {"consensus", "consensus --crashes 2 --recoveries 2 --max-states 50000"},
		"paxos --max-states 0":   {"consensus", "consensus --crashes 1 --recoveries 1 --max-states 0"},
		"crash-stop --crashes 1": {"consensus"},

		"paxos --max-states 500000":        {"consensus", crash + "0"},
		"multi --crashes 1 --recoveries 1": {"consensus", contended},
	} {
		assert.Equal(t, searches, linesAfter(shallow(t, flags), "--part "), flags)
	}
	assert.Contains(t, shallow(t, "paxos --part tob --elections 1,1"), "1 message, 2 elections")
	assert.Contains(t, shallow(t, "paxos --part tob --broadcasts 2"), "2 messages, 1 election")
}

func TestExplorePrintsWhatItsModelAllows(t *testing.T) {
	for flags, bounds := range map[string]string{
		"crash-stop -n 2 --crashes 1":               "no crash, no restart",
		"crash-stop --crashes 3 --recoveries 3":     "1 crash, no restart",
		"paxos --crashes 1 --recoveries 2":          "1 crash, 1 restart",
		"paxos --crashes 9":                         "3 crashes, no restart",
		"winter --crashes 2 --recoveries 2":         "2 crashes of 1 process, 2 restarts",
		"byzantine+fall --crashes 1 --recoveries 1": "1 crash, 1 restart",
		"paxos --rounds 1,0,1":                      "2 proposers, 1 round,",
		"paxos --rounds 2,1":                        "2 proposers, rounds 2,1,",
		"paxos --part machine --crashes 2":          "1 crash, no restart",
		"paxos --part tob --reads 0,2 --beats 1":    "1 heartbeat, 2 reads",
	} {
		if !strings.Contains(flags, "--part") {
			flags += " --part consensus"
		}
		assert.Contains(t, linesAfter(shallow(t, flags), "  bounds: ")[0], bounds, flags)
	}
}

// Each advice that is a whole list of flags must be accepted, and must change the bounds.
func TestExploreTakesItsOwnAdvice(t *testing.T) {
	advice := regexp.MustCompile(`\((--timers|--(?:crashes|rounds|instances) \d[^)]*)\)`)
	for _, flags := range []string{
		"byzantine+fall --crashes 1 --recoveries 1", "paxos --part caspaxos", "paxos --part machine",
		"paxos --part tob --handed 2", "crash-stop --part consensus",
		"crash-stop --part register --crashes 1",
	} {
		out := shallow(t, flags)
		all := advice.FindAllStringSubmatch(out, -1)
		require.NotEmpty(t, all, flags)
		for _, more := range all {
			further := shallow(t, flags+" "+more[1])
			assert.NotEqual(t, linesAfter(out, "  bounds: "), linesAfter(further, "  bounds: "), more[1])
		}
	}
}

func TestExploreDemandsNoRivalOfASingleProposer(t *testing.T) {
	status, _, problems := explored(t.Context(), t, "--variant=paxos", "--part=consensus", "--rounds=0,1")
	require.Zero(t, status, problems)
}

func TestExploreDoesNotClaimProgress(t *testing.T) {
	status, out, problems := explored(t.Context(), t, "--variant=paxos", "--part=tob", "--property=TO1")
	require.Equal(t, shell.StatusFailure, status)
	require.Contains(t, problems, "a search checks no progress")
	require.NotContains(t, out, "checked: ")
}

func TestTheDefaultSenderOfExploreKnowsALeader(t *testing.T) {
	status, out, problems := explored(t.Context(), t, "--variant=paxos", "--part=tob", "--elections=0,1")
	require.Zero(t, status, problems)
	require.Contains(t, out, "1 message, 1 election")
}
