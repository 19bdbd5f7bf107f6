//go:build !js

package command

import "github.com/spf13/cobra"

func statusCommands() []*cobra.Command { return nil }
