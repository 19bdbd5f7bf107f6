package command

import (
	"errors"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/command/internal/cli"
	"paxon/internal/harness/manual"
)

// placeholder matches a value that the reader or the shell fills in, such as FILE or $p.
var placeholder = regexp.MustCompile(`^[A-Z]+\b|\$|…`)

// parseOnly finds the command of a line, and checks its flags and the number of its arguments. It runs
// nothing.
func parseOnly(line manual.CommandLine) error {
	root := newRootCommand(cli.Program{})
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()
	c, rest, err := root.Find(line.Args)
	if err != nil {
		return err
	}
	c.InitDefaultHelpFlag()
	c.InitDefaultVersionFlag()
	flags := c.Flags()
	err = flags.ParseAll(rest, func(f *pflag.Flag, value string) error {
		if placeholder.MatchString(value) {
			return nil
		}
		return flags.Set(f.Name, value)
	})
	_, lacksValue := errors.AsType[*pflag.ValueRequiredError](err)
	if err != nil && !(lacksValue && line.Mention) {
		return err
	}
	args := flags.Args()
	if len(args) == 0 && (line.Mention || flags.Changed("help")) || slices.Equal(args, []string{"COMMAND"}) {
		return nil
	}
	return c.ValidateArgs(args)
}

func TestManualHasOnlyCommandLinesThatParse(t *testing.T) {
	t.Parallel()
	checkCommandLines(t, "..")
}

// checkCommandLines parses each command line in the pages of a tree.
func checkCommandLines(t *testing.T, tree string) {
	t.Helper()
	lines, err := manual.CommandLines(os.DirFS(tree))
	require.NoError(t, err)
	require.Greater(t, len(lines), 100)
	for _, line := range lines {
		if err := parseOnly(line); err != nil {
			t.Errorf("%v: paxon %s: %v", line.At, strings.Join(line.Args, " "), err)
		}
	}
}

func TestManualCannotHaveAWrongCommandLine(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		args    string
		mention bool
		want    string
	}{
		{"simulate", true, "unknown command"},
		{"members swap", true, "unknown command"},
		{"sim --seedz 3", true, "unknown flag"},
		{"sim --seeds many", true, "invalid argument"},
		{"bench --duration 3", true, "invalid argument"},
		{"sim --seeds", false, "needs an argument"},
		{"sim FILE", false, "expected none"},
		{"draw", false, "expected"},
	} {
		line := manual.CommandLine{Args: strings.Fields(c.args), Mention: c.mention}
		assert.ErrorContains(t, parseOnly(line), c.want, c.args)
	}
}
