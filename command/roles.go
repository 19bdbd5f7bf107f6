//go:build !js

package command

import (
	"github.com/spf13/cobra"

	"paxon/command/internal/cli"
	"paxon/sim/replay"
)

// processesByRoles is a PreRun. Without --processes, a variant with roles gets as many as it names.
// A Byzantine one gets enough for a liar.
func processesByRoles(p cli.Program, variant *string, processes *int) func(*cobra.Command, []string) {
	return func(c *cobra.Command, _ []string) {
		if v, err := replay.In(p.Catalog).Variant(*variant); err == nil && !c.Flags().Changed("processes") {
			*processes = v.Usual(*processes)
		}
	}
}
