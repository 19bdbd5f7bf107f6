//go:build !js

package command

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

// original is the name of the program in the texts of this package.
const original = "paxon"

// newProgram returns the program of a command line, which may have seasons of its own.
func newProgram(args []string, own []seasons.Season) (cli.Program, error) {
	p := cli.Program{Name: original}
	if len(args) > 0 {
		p.Name = strings.TrimSuffix(filepath.Base(args[0]), ".exe")
	}
	var err error
	p.Catalog, err = catalogOf(own)
	return p, err
}

// called replaces "paxon" in a text by the name of the program, wherever a command follows it.
func called(root *cobra.Command, text string) string {
	if root.Name() == original || !strings.Contains(text, original+" ") {
		return text
	}
	var commands []string
	for _, c := range root.Commands() {
		commands = append(commands, c.Name())
	}
	named := regexp.MustCompile(`(^|[^\w-])` + original + ` (` + strings.Join(commands, "|") + `)\b`)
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

// givenFlags names the flags that a command line has, in alphabetical order.
func givenFlags(c *cobra.Command) (names []string) {
	c.Flags().Visit(func(f *pflag.Flag) { names = append(names, f.Name) })
	return names
}

// notes shows the user messages while a command goes on.
func notes(c *cobra.Command) func(format string, args ...any) {
	return func(format string, args ...any) {
		cli.Say(c.ErrOrStderr(), "%s: %s\n", c.Root().Name(), fmt.Sprintf(format, args...))
	}
}
