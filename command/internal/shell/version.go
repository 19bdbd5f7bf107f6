//go:build !js

package shell

import (
	"github.com/spf13/cobra"

	"paxon/internal/build"
)

// withVersion adds the flag --version, with the version of this program and its commit.
func withVersion(root *cobra.Command) {
	root.Version = build.Version()
	root.SetVersionTemplate("paxon {{.Version}}\n")
}
