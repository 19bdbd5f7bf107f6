package build

import "runtime/debug"

const unknown = `devel (commit unknown: "go build" in a clone notes it, "go run" does not)`

// Version is the version of a release, or otherwise the commit of the clone that the program was built in.
func Version() string { return versionOf(released, info(), false) }

// Short is Version for a table: it abbreviates the commit of a clone, and gives no advice.
func Short() string { return versionOf(released, info(), true) }

func info() *debug.BuildInfo {
	if info, ok := debug.ReadBuildInfo(); ok {
		return info
	}
	return new(debug.BuildInfo)
}

func versionOf(released string, info *debug.BuildInfo, short bool) string {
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
	known := commit != "" && info.Main.Path == "paxon" // A program around Paxon has a commit of its own.
	switch {
	case !known && short:
		return "devel"
	case !known:
		return unknown
	case short:
		commit = commit[:min(len(commit), 7)]
	}
	return "devel (commit " + commit + changes + ")"
}
