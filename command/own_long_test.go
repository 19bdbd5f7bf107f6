//go:build long

package command

import (
	"bytes"
	"encoding/json"
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"

	"paxon/bench"
	"paxon/command/internal/benchcmd"
	"paxon/command/internal/cli"
	"paxon/command/internal/shell"
	"paxon/command/internal/torturecmd"
	"paxon/seasons/catalog"
)

// The costs are those of the least number that a variant takes.
func TestVariantsWithANumberOfTheirOwn(t *testing.T) {
	r := ballot(t, "variants", "--json")
	require.Zero(t, r.status, r.stderr)
	var all []jsonVariant
	require.NoError(t, json.Unmarshal([]byte(r.stdout), &all))
	for _, v := range all {
		switch {
		case strings.Contains(v.Name, "pair"):
			require.Zero(t, v.Processes)
			require.Equal(t, "it takes none of 3 to 63 processes", v.Uncounted)
		case strings.Contains(v.Name, "weighted"):
			require.Equal(t, 4, v.Processes)
			require.Positive(t, v.Leader.Messages)
		case strings.Contains(v.Name, "roles"):
			require.Equal(t, 7, v.Processes)
		case strings.Contains(v.Name, "leaderless"):
			require.Equal(t, 6, v.Processes)
		case strings.Contains(v.Name, "byzantine"):
			require.Equal(t, 4, v.Processes)
		default:
			require.Equal(t, 3, v.Processes)
		}
	}
	r = ballot(t, "variants")
	require.Regexp(t, `weighted=2.1.1.1 +│.*\n│ \(4 processes\) `, r.stdout)
	require.Regexp(t, `\(not counted: it takes none .*\n│ of 3 to 63`, r.stdout)
}

// A program is called by its own name in all that it says.
func TestNameOfTheProgram(t *testing.T) {
	var all func(c *cobra.Command) []string
	all = func(c *cobra.Command) []string {
		paths := []string{strings.TrimPrefix(c.CommandPath(), shell.Original)}
		for _, below := range c.Commands() {
			paths = append(paths, all(below)...)
		}
		return paths
	}
	called := regexp.MustCompile(`\bpaxon [a-z]+`)
	for _, path := range all(newRootCommand(cli.Program{})) {
		r := ballot(t, append(strings.Fields(path), "--help")...)
		require.Zero(t, r.status, r.stderr)
		require.Contains(t, r.stdout, "ballot"+path, path)
		require.Empty(t, called.FindAllString(strings.ReplaceAll(r.stdout, "/paxon ", ""), -1), path)
	}
	r := ballot(t, "sim", "--steps", "100")
	require.Equal(t, shell.StatusFailure, r.status)
	require.Contains(t, r.stderr, "ballot: seed 0: ")
	require.Contains(t, r.stderr, "Replay it: ballot sim --variant ")
	r = ballot(t, "draw")
	require.Contains(t, r.stderr, "expected one, the trace that ballot sim --trace wrote")
	require.Contains(t, r.stderr, `See "ballot draw --help"`)
	r = ballot(t, "sim", "--variant", "pair+winter+summer")
	require.Contains(t, r.stderr, ": leave one of them out\n")
	help := strings.Join(strings.Fields(ballot(t, "sim", "--help").stdout), " ")
	require.Contains(t, help, ", pair, or several seasons joined by +; ")
}

// All variants are those that take the number of processes, and the others are told of.
func TestAllVariantsThatTakeTheNumber(t *testing.T) {
	const votes = "ballot: skipped: weighted=2.1.1.1 refuses 3 processes: votes for 4 processes, and 3 " +
		"of them: expected a number for each: expected --processes 4; so do 7 variants that add seasons to " +
		"it\n"
	const pair = "ballot: skipped: pair refuses 3 processes: 3 is none of its numbers: expected " +
		"--processes 1 to 2; so do 11 variants that add seasons to it\n"
	r := ballot(t, "sim", "--variant", "all")
	require.Zero(t, r.status, r.stderr)
	require.Equal(t, votes+pair, r.stderr)
	require.NotContains(t, r.stdout, "weighted")

	var notes bytes.Buffer
	program := ballotProgram(t)
	variants, _, err := torturecmd.Options{
		Program: program, Variant: cli.Everything, Processes: 3, Clients: 1, Histories: 1,
		Faults: cli.Everything, Network: torturecmd.Proxies, Duration: 1, Settle: 1, Check: 1,
	}.Plan(&notes)
	require.NoError(t, err)
	require.Len(t, variants, len(catalog.Names())+len(catalog.Family()))
	require.Equal(t, votes+pair, notes.String())

	notes.Reset()
	measured := benchcmd.Options{
		Program: program, Fsync: "on", Bench: bench.Config{Catalog: program.Catalog, Duration: 1, Repeat: 1},
		Dimensions: bench.Dimensions{
			Processes: []int{3, 4}, Variants: []string{cli.Everything}, Sizes: []int{bench.MinSize},
			Outstandings: []int{1}, Catalog: program.Catalog,
		},
	}
	require.NoError(t, measured.Plan(t.Context(), &notes))
	require.True(t, strings.HasPrefix(notes.String(), votes+pair), notes.String())
	for _, s := range measured.Bench.Settings {
		require.NotContains(t, s.Variant, "pair")
		require.False(t, s.Processes == 3 && strings.Contains(s.Variant, "weighted"), s.Variant)
	}
	require.Len(t, measured.Bench.Settings, 2*len(catalog.Names())+4) // Votes with Spring and Fall, or not.

	r = ballot(t, "sim", "--variant", "all", "--processes", "4")
	require.Zero(t, r.status, r.stderr)
	require.Contains(t, r.stdout, "│ fall+spring+weighted=2.1.1.1 ")
	require.NotContains(t, r.stderr, "weighted")
}
