//go:build !js

package command

import (
	"github.com/spf13/cobra"

	"paxon/command/internal/cli"
	"paxon/command/internal/labcmd"
)

func newLabCommand(cli.Program) *cobra.Command {
	return &cobra.Command{
		Use:     "lab",
		Short:   "Write a part of Paxos yourself, and have it judged or graded",
		Example: `  paxon lab`,
		Args:    noArguments,
		RunE:    func(c *cobra.Command, _ []string) error { return labcmd.List(c.OutOrStdout()) },
	}
}
