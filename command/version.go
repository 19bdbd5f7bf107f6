//go:build !js

package command

import (
	"runtime/debug"

	"github.com/spf13/cobra"
)

// withVersion adds the flag --version, with the version of this program and its commit.
func withVersion(root *cobra.Command) {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		info = new(debug.BuildInfo)
	}
	root.Version = versionOf(released, info)
	root.SetVersionTemplate("paxon {{.Version}}\n")
}

// versionOf is the version of a release, or otherwise the commit of the clone that the program was built in.
func versionOf(released string, info *debug.BuildInfo) string {
	if released != "" {
		return released
	}
	commit, changes := "", ""
	for _, s := range info.Settings {
		switch {
		case s.Key == "vcs.revision":
			commit = s.Value
		case s.Key == "vcs.modified" && s.Value == "true":
			changes = ", with changes"
		}
	}
	if commit == "" || info.Main.Path != "paxon" { // A program around Paxon has a commit of its own.
		return `devel (commit unknown: "go build" in a clone notes it, "go run" does not)`
	}
	return "devel (commit " + commit + changes + ")"
}
