//go:build !js

package shell

import (
	"cmp"
	"regexp"
	"strings"
	"unicode/utf8"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"paxon/command/internal/cli"
)

// helpColumns is the width of a terminal that the help of flags fits.
const helpColumns = 100

var (
	// flagColumn matches a line of the help up to the description of its flag.
	flagColumn = regexp.MustCompile(`^(  -\w, | {6})--.*?   +`)
	// unbroken matches a word, or some items of a long list such as "kill,stop", with the spaces behind.
	unbroken = regexp.MustCompile(`\S{1,30}(,| +|$)|\S+ *`)
)

// plainSwitch hides the method IsBoolFlag, for which pflag would print [=true|false] after the flag's name.
type plainSwitch struct{ pflag.Value }

// printHelp prints what cobra does, but wraps the flags. The wrapping of pflag gives up at a long list.
func printHelp(c *cobra.Command, _ []string) {
	cli.Say(c.OutOrStdout(), "%s\n\n", strings.TrimRight(cmp.Or(c.Long, c.Short), " \n"))
	c.Flags().VisitAll(func(f *pflag.Flag) {
		if f.Value.Type() == "bool" {
			f.Value = plainSwitch{f.Value}
		}
	})
	for line := range strings.Lines(c.UsageString()) {
		cli.Say(c.OutOrStdout(), "%s\n", wrapFlag(strings.TrimSuffix(line, "\n")))
	}
}

// wrapFlag continues the description of a flag below its beginning. Any other line stays as it is.
func wrapFlag(whole string) string {
	line := flagColumn.FindString(whole)
	if line == "" {
		return whole
	}
	above, indent := "", len(line)
	for _, word := range unbroken.FindAllString(whole[indent:], -1) {
		if len(line) > indent && utf8.RuneCountInString(strings.TrimRight(line+word, " ")) > helpColumns {
			above += strings.TrimRight(line, " ") + "\n"
			line = strings.Repeat(" ", indent)
		}
		line += word
	}
	return above + line
}
