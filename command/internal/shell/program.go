//go:build !js

package shell

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"paxon/command/internal/cli"
	"paxon/seasons"
)

// Original is the name of the program in the texts of this package.
const Original = "paxon"

// NewProgram returns the program of a command line, which may have seasons of its own.
func NewProgram(args []string, own []seasons.Season) (cli.Program, error) {
	p := cli.Program{Name: Original}
	if len(args) > 0 {
		p.Name = strings.TrimSuffix(filepath.Base(args[0]), ".exe")
	}
	var err error
	p.Catalog, err = CatalogOf(own)
	return p, err
}

// called replaces "paxon" in a text by the name of the program, wherever a command follows it.
func called(root *cobra.Command, text string) string {
	if root.Name() == Original || !strings.Contains(text, Original+" ") {
		return text
	}
	var commands []string
	for _, c := range root.Commands() {
		commands = append(commands, c.Name())
	}
	named := regexp.MustCompile(`(^|[^\w-])` + Original + ` (` + strings.Join(commands, "|") + `)\b`)
	return named.ReplaceAllString(text, "${1}"+strings.ReplaceAll(root.Name(), "$", "$$")+" $2")
}

// nameAll applies called to the help of a command, and of those below it.
func nameAll(root, c *cobra.Command) {
	c.Short, c.Long, c.Example = called(root, c.Short), called(root, c.Long), called(root, c.Example)
	for _, flags := range []*pflag.FlagSet{c.Flags(), c.PersistentFlags()} {
		flags.VisitAll(func(f *pflag.Flag) { f.Usage = called(root, f.Usage) })
	}
	for _, below := range c.Commands() {
		nameAll(root, below)
	}
}

// GivenFlags names the flags that a command line has, in alphabetical order.
func GivenFlags(c *cobra.Command) (names []string) {
	c.Flags().Visit(func(f *pflag.Flag) { names = append(names, f.Name) })
	return names
}

// Notes shows the user messages while a command goes on.
func Notes(c *cobra.Command) func(format string, args ...any) {
	return func(format string, args ...any) {
		cli.Say(c.ErrOrStderr(), "%s: %s\n", c.Root().Name(), fmt.Sprintf(format, args...))
	}
}

// AddProcessesFlag makes a command take a number of processes.
func AddProcessesFlag(f *pflag.FlagSet, processes *int, most int) {
	f.IntVarP(processes, "processes", "n", 3, fmt.Sprintf("number of processes, 1 to %d", most))
}
