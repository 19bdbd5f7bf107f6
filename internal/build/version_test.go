package build

import (
	"runtime/debug"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestVersion(t *testing.T) {
	commit := debug.BuildSetting{Key: "vcs.revision", Value: "0123abcdef"}
	clean := debug.BuildSetting{Key: "vcs.modified", Value: "false"}
	changed := debug.BuildSetting{Key: "vcs.modified", Value: "true"}
	expect := func(long, short, released, path string, settings ...debug.BuildSetting) {
		t.Helper()
		info := &debug.BuildInfo{Main: debug.Module{Path: path}, Settings: settings}
		assert.Equal(t, long, versionOf(released, info, false))
		assert.Equal(t, short, versionOf(released, info, true))
	}
	const release = "v0.1.0 (commit 4567def)"
	expect(release, release, release, "example.com/paxon", commit, clean)
	expect("devel (commit 0123abcdef)", "devel (commit 0123abc)", "", "paxon", commit, clean)
	expect("devel (commit 0123abcdef, with changes)", "devel (commit 0123abc, with changes)", "", "paxon",
		commit, changed)
	expect(unknown, "devel", "", "paxon")
	expect(unknown, "devel", "", "example.com/bank", commit, clean)
}
