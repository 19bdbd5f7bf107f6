package command

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/cli"
	"paxon/command/internal/shell"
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
		require.Equal(t, shell.StatusUsage, execute([]string{"x", "variants"}, nil, []seasons.Season{s}))
	}
	_, err := shell.NewProgram(nil, []seasons.Season{just("x", every), just("x", every)})
	require.ErrorAs(t, err, new(*catalog.SeasonError))
}
