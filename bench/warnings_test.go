package bench

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTableAndCaptionsWarn(t *testing.T) {
	r := sampleReport()
	r.Conditions.Host = Host{FileSystem: "ext4", Commit: "0123456789abcdef+changes"}
	r.Conditions.LoadAverage, r.Conditions.Suspicion = 23, 0.5 // A run has just ended.
	require.NotContains(t, tableOf(t, r)+r.sentence(), "warning")
	require.Regexp(t, `suspicion 500ms.*commit 0123456789ab\+changes`, r.sentence())
	r.Conditions.FileSystem = "tmpfs"
	r.Conditions.Occupied = 0.75
	for _, text := range []string{tableOf(t, r), r.sentence(), r.faultSentence()} {
		require.Regexp(t, `(?s)in memory.*--dir.*busy, with 75 %`, text)
	}
	require.NotContains(t, r.Conditions.Caption(false), "in memory")

	r.Conditions.Others = &Others{Machines: map[string]Host{
		"alpha": {Commit: r.Conditions.Commit, Build: "other", Occupied: 1},
	}}
	require.Regexp(t, `(?s)alpha ran another build.*alpha: warning: the machine was busy`, tableOf(t, r))
	require.NotRegexp(t, "of the limit|in memory", tableOf(t, r))
}

func TestTheDefaultDirectoryIsTheTemporaryOne(t *testing.T) {
	t.Setenv("TMPDIR", "/dev")
	require.Equal(t, HostOf("/dev"), HostOf(""))
}
