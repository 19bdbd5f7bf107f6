//go:build !js

package shell

import (
	"github.com/spf13/cobra"

	"paxon/command/internal/cli"
)

// Group is commands that the help lists together.
type Group struct {
	Title    string
	Commands []*cobra.Command
}

// Root makes the root command of a program from a command with its help, and the commands below it.
func Root(p cli.Program, root *cobra.Command, groups ...Group) *cobra.Command {
	root.Use, root.Args = p.Name, NoArguments
	root.PersistentPreRunE = func(c *cobra.Command, args []string) error {
		heedHangUps(c, args)
		return checkPaths(c)
	}
	root.SilenceErrors, root.SilenceUsage = true, true
	root.RunE = func(c *cobra.Command, _ []string) error { return c.Help() }
	root.CompletionOptions.HiddenDefaultCmd = true
	withVersion(root)
	root.SetFlagErrorFunc(flagMistake)
	root.SetHelpFunc(printHelp)
	for _, g := range groups {
		root.AddGroup(&cobra.Group{ID: g.Title, Title: g.Title})
		for _, c := range g.Commands {
			c.GroupID = g.Title
		}
		root.AddCommand(g.Commands...)
	}
	nameAll(root, root)
	readAsDecimals(root)
	return root
}

// Grouped makes a Group.
func Grouped(title string, commands ...*cobra.Command) Group { return Group{title, commands} }
