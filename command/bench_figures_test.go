package command

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestBenchFigureMistakes(t *testing.T) {
	for want, args := range map[string][]string{
		`--figure "28": expected all or one of 23a`:       {"--figure", "28"},
		`--scale "mine": expected paper, machine or both`: {"--figure", "23a", "--scale", "mine"},
		"--seeds 0: expected 1 or more":                   {"--figure", "23a", "--seeds", "0"},
		"--figure and --size: expected one of them":       {"--figure", "23a", "--size", "7"},
		"--duration 0s: expected more than 0":             {"--figure", "23a", "--duration", "0s"},
		"--plots nowhere: expected an existing directory": {"--figure", "23a", "--plots", "nowhere"},
		`--width "3 cm": expected 2.5 to 20 inches`: {
			"--figure", "23a", "--plots", ".", "--width", "3 cm",
		},
		"--width without --plots: expected --plots DIR": {"--figure", "23a", "--width", "3.3"},
		`--variant: unknown variant "zab"`:              {"--figure", "23a", "--variant", "zab"},
		"a process that crashed never recovers":         {"--figure", "27", "--variant", "crash-stop"},
		"expected up to 1 variants":                     {"--figure", "25", "--variant", "all"},
		"--processes 1: expected 2 to 20":               {"--figure", "23a", "--processes", "1"},
		"--processes with figure 24, which has its own": {"--figure", "24", "--processes", "4"},
	} {
		r := paxon(t, "", append([]string{"bench"}, args...)...)
		assert.Equal(t, 2, r.status, "%v", args)
		assert.Contains(t, r.stderr, want)
		assert.Empty(t, r.stdout)
	}
}

// A program with seasons of its own draws them beside the lines of the paper.
func TestBenchFigureOfOwnVariant(t *testing.T) {
	r := ballot(t, "bench", "--figure", "23a", "--scale", "paper", "--seeds", "1", "--processes", "3,4",
		"--variant", "fall+weighted,summer,spring")
	require.Equal(t, 2, r.status, "summer has no line at this scale")
	r = ballot(t, "bench", "--figure", "23a", "--scale", "paper", "--variant", "pair")
	require.Equal(t, 2, r.status)
	require.Contains(t, r.stderr, "pair refuses 4 processes: 4 is none of its numbers: expected "+
		"--processes 1 to 2")
	r = ballot(t, "bench", "--figure", "23a", "--scale", "paper", "--seeds", "1", "--processes", "3,4",
		"--variant", "fall+weighted,spring")
	require.Zero(t, r.status, r.stderr)
	assert.Equal(t, "ballot: figure23a-paper is without fall+weighted=2.1.1.1 with 3 processes: votes for 4 "+
		"processes, and 3 of them: expected a number for each\n", r.stderr)
	assert.Contains(t, r.stdout, "│ REGULAR (PAXOS) │ FALL+WEIGHTED=2.1.1.1 │ SPRING")
}
