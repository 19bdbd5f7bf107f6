//go:build !js

package command

import (
	"github.com/spf13/cobra"

	"paxon/command/internal/cli"
)

func backupCommands(cli.Program) []*cobra.Command { return nil }
