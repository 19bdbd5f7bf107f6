package command

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/bench"
	"paxon/command/internal/benchcmd"
	"paxon/command/internal/cli"
	"paxon/command/internal/shell"
	"paxon/command/internal/torturecmd"
	"paxon/examples/weighted"
	"paxon/seasons"
	"paxon/seasons/catalog"
)

// just is a season that changes nothing, and takes some numbers of processes alone.
func just(name string, takes func(processes int) bool) seasons.Season {
	return seasons.Season{
		Name: name, Assumes: "nothing",
		Check: func(processes int) error {
			if !takes(processes) {
				return fmt.Errorf("%d is none of its numbers", processes)
			}
			return nil
		},
		Apply: func(v seasons.Variant) seasons.Variant { return v },
	}
}

// ballotProgram is a program with seasons of its own: votes for four processes, and one for two at most.
func ballotProgram(t *testing.T) cli.Program {
	t.Helper()
	votes, err := weighted.Season(2, 1, 1, 1)
	require.NoError(t, err)
	p, err := shell.NewProgram([]string{"/usr/bin/ballot"}, []seasons.Season{
		votes, just("pair", func(n int) bool { return n <= 2 }),
	})
	require.NoError(t, err)
	return p
}

// ballot carries out a command of that program. It must start no process, which would be this test again.
func ballot(t *testing.T, args ...string) result {
	t.Helper()
	t.Chdir(t.TempDir())
	root := newRootCommand(ballotProgram(t))
	var stdout, stderr bytes.Buffer
	root.SetOut(&stdout)
	root.SetErr(&stderr)
	return result{shell.Run(t.Context(), root, args), stdout.String(), stderr.String()}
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

// A variant that refuses a number of processes says which it takes.
func TestNumberThatAVariantRefuses(t *testing.T) {
	const file = "/dev/null"
	for _, args := range []string{"sim", "explore", "cluster " + file, "torture", "bench"} {
		r := ballot(t, strings.Fields(args+" --variant weighted+fall")...)
		require.Equal(t, shell.StatusUsage, r.status)
		require.Contains(t, r.stderr, "ballot: fall+weighted=2.1.1.1 refuses 3 processes: ", args)
		require.Contains(t, r.stderr, ": expected --processes 4\nSee ", args)
	}
}

// A program whose seasons cannot be used says which and why, and does nothing.
func TestSeasonsThatCannotBeUsed(t *testing.T) {
	every := func(int) bool { return true }
	for want, change := range map[string]func(s *seasons.Season){
		"the name is there twice": func(s *seasons.Season) { s.Name = "fall" },
		"Assumes is empty":        func(s *seasons.Season) { s.Assumes = "" },
		`season "x": variant "x" has no Registers`: func(s *seasons.Season) {
			s.Apply = func(seasons.Variant) seasons.Variant { return seasons.Variant{} }
		},
	} {
		s := just("x", every)
		change(&s)
		_, err := shell.NewProgram(nil, []seasons.Season{s})
		require.ErrorContains(t, err, want)
		require.Equal(t, shell.StatusUsage, execute([]string{"x", "variants"}, []seasons.Season{s}))
	}
	_, err := shell.NewProgram(nil, []seasons.Season{just("x", every), just("x", every)})
	require.ErrorAs(t, err, new(*catalog.SeasonError))
}
