package operate

import (
	"github.com/spf13/cobra"

	"paxon/command/internal/cli"
	"paxon/command/internal/shell"
)

// Running is the commands that run a cluster and use it, with more that the program has.
func Running(p cli.Program, more ...*cobra.Command) shell.Group {
	return shell.Grouped("Run a cluster on several machines:", append(more,
		newNodeCommand(p), newInitCommand(), newSendCommand(), newTailCommand(), newDisksCommand(),
		newMemoryCommand(p))...)
}

// Operating is the commands of an operator.
func Operating(p cli.Program) shell.Group {
	return shell.Grouped("Operate a cluster:", newStatusCommand(), newLogLevelCommand(), newMembersCommand(),
		newCheckCommand(p), newSecretCommand(), newCertsCommand(), newBackupCommand(), newRestoreCommand(p))
}
