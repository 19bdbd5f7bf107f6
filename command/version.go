//go:build !js

package command

import (
	"github.com/spf13/cobra"

	"paxon/internal/version"
)

// withVersion adds the flag --version, with the version of this program and its commit.
func withVersion(root *cobra.Command) {
	version.Set(released)
	root.Version = version.String()
	root.SetVersionTemplate("paxon {{.Version}}\n")
}
