package command

import (
	"bytes"
	"runtime/debug"
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/command/internal/cli"
)

func TestVersion(t *testing.T) {
	built := func(path string, settings ...debug.BuildSetting) *debug.BuildInfo {
		return &debug.BuildInfo{Main: debug.Module{Path: path}, Settings: settings}
	}
	commit := debug.BuildSetting{Key: "vcs.revision", Value: "0123abc"}
	clean := debug.BuildSetting{Key: "vcs.modified", Value: "false"}
	changed := debug.BuildSetting{Key: "vcs.modified", Value: "true"}
	const unknown = `devel (commit unknown: "go build" in a clone notes it, "go run" does not)`

	assert.Equal(t, "v0.1.0 (commit 4567def)",
		versionOf("v0.1.0 (commit 4567def)", built("example.com/paxon", commit, clean)))
	assert.Equal(t, "devel (commit 0123abc)", versionOf("", built("paxon", commit, clean)))
	assert.Equal(t, "devel (commit 0123abc, with changes)", versionOf("", built("paxon", commit, changed)))
	assert.Equal(t, unknown, versionOf("", built("paxon")))
	assert.Equal(t, unknown, versionOf("", built("example.com/bank", commit, clean)))

	var out bytes.Buffer
	root := newRootCommand(cli.Program{})
	root.SetOut(&out)
	assert.Zero(t, run(t.Context(), root, []string{"--version"}))
	assert.Regexp(t, `^paxon (devel|v\d+\.\d+\.\d+\S*) \(commit .+\)\n$`, out.String())
}
