package version

import (
	"runtime/debug"
	"sync/atomic"
)

var release atomic.Value //nolint:gochecknoglobals // A program has one version.

// Set names the release that the program is. It is empty for a program that was built in a clone.
func Set(released string) { release.Store(released) }

// String returns the version, such as "v0.1.0 (commit 0123abc)".
func String() string {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		info = new(debug.BuildInfo)
	}
	released, _ := release.Load().(string)
	return versionOf(released, info)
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
