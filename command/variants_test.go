package command

import (
	"bytes"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"

	"paxon/command/internal/cli"
	"paxon/command/internal/shell"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/catalog"
)

// listed runs paxon variants and gives what it prints.
func listed(t *testing.T, args ...string) string {
	t.Helper()
	var out, problems bytes.Buffer
	root := newRootCommand(cli.Program{})
	root.SetOut(&out)
	root.SetErr(&problems)
	require.Zero(t, shell.Run(t.Context(), root, append([]string{"variants"}, args...)), problems.String())
	require.Empty(t, problems.String())
	return out.String()
}

func requireColumns(t *testing.T, text string) {
	t.Helper()
	for line := range strings.SplitSeq(text, "\n") {
		require.LessOrEqual(t, utf8.RuneCountInString(line), 100, line)
	}
}

// The description of each flag fits the terminal, and loses nothing but spaces.
func TestTheHelpShowsASwitchWithoutValues(t *testing.T) {
	for _, line := range []string{"--help", "kv --help", "help kv node"} {
		_, out, _ := command(t, strings.Fields(line)...)
		require.Regexp(t, `--help +help for \w+\n`, out)
		require.NotContains(t, out, "true|false")
	}
}

func TestTheHelpOfFlagsIsWrapped(t *testing.T) {
	t.Parallel()
	dense := strings.NewReplacer(" ", "", "\n", "").Replace
	for all := []*cobra.Command{newRootCommand(cli.Program{})}; len(all) > 0; all = all[1:] {
		c := all[0]
		all = append(all, c.Commands()...)
		var out bytes.Buffer
		c.SetOut(&out)
		require.NoError(t, c.Help())
		require.Contains(t, dense(out.String()), dense(c.UsageString()))
		_, flags, _ := strings.Cut(out.String(), "Flags:\n")
		requireColumns(t, flags)
	}
}

func TestAssumptionsNeedNoSimulation(t *testing.T) {
	built := 0
	known, err := catalog.New(seasons.Season{
		Name: "counted", Assumes: "a counter",
		Apply: func(v seasons.Variant) seasons.Variant {
			sound := v.Registers
			v.Registers = func(h seasons.Host, n retransmit.Net[register.Message], c register.Config,
			) register.Array {
				built++
				return sound(h, n, c)
			}
			return v
		},
	})
	require.NoError(t, err)
	var out bytes.Buffer
	root := newRootCommand(cli.Program{Catalog: known})
	root.SetOut(&out)
	require.Zero(t, shell.Run(t.Context(), root, []string{"variants", "--assumptions"}))
	require.Contains(t, out.String(), "a counter")
	require.Zero(t, built)
}

func TestVariantsTakesNoArguments(t *testing.T) {
	root := newRootCommand(cli.Program{})
	root.SetErr(&bytes.Buffer{})
	require.Equal(t, shell.StatusUsage, shell.Run(t.Context(), root, []string{"variants", "x"}))
}

func TestVariantsRefusesProcessesThatItCannotCount(t *testing.T) {
	for _, flags := range []string{"2", "10", "5 --assumptions", "5 --latency places.csv"} {
		var problems bytes.Buffer
		root := newRootCommand(cli.Program{})
		root.SetErr(&problems)
		args := strings.Fields("variants --processes " + flags)
		require.Equal(t, shell.StatusUsage, shell.Run(t.Context(), root, args))
		require.Contains(t, problems.String(), "--processes")
	}
}
