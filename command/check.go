//go:build !js

package command

import (
	"github.com/spf13/cobra"

	"paxon/command/internal/cli"
)

func checkCommands(cli.Program) []*cobra.Command { return nil }
