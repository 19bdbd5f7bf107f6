//go:build long

package clientcmd

import (
	"io"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTailStopsAtARestoredCluster(t *testing.T) {
	old := delivering(t, "demo", "old")
	restored := delivering(t, "demo 2", "new0", "new1")
	for processes, flags := range map[int][]string{1: nil, 2: nil, 4: {"--liars", "1"}} {
		r, o := newRestoring(t, processes, old, restored), &Tail{From: "1/0", Format: "text"}
		aim(t, &o.Connection, r.urls(), flags...)
		err := o.Run(t.Context(), r, t.Logf)
		require.ErrorContains(t, err, `this is the cluster "demo 2", expected "demo"`)
		require.NotContains(t, err.Error(), "to continue")
		require.Equal(t, "old\n", r.shown.String())

		aim(t, &o.Connection, r.urls(), append(flags, "--cluster", "demo")...)
		require.ErrorContains(t, o.Run(t.Context(), r, t.Logf), `expected "demo"`)
	}
}

func TestTailSkipsOnlyWhatAllHaveTruncated(t *testing.T) {
	const gone, down, denied = http.StatusGone, http.StatusServiceUnavailable, http.StatusUnauthorized
	kept := delivering(t, "demo", "kept")
	_, closed := io.Pipe() // The first message ends the command.
	require.NoError(t, closed.Close())
	for _, c := range []struct {
		other      []int
		noFollow   bool
		says, from string
	}{
		{[]int{down, down}, false, io.ErrClosedPipe.Error(), "1/0"},
		{[]int{down, gone}, false, "skips", "9/0"},
		{[]int{down}, true, " 503", "1/0"},
		{[]int{denied}, false, " 401", "1/0"},
	} {
		for first := range 2 {
			all := []string{answering(t, kept, gone, gone, gone), answering(t, kept, c.other...)}
			all[0], all[first] = all[first], all[0]
			o := &Tail{From: "1/0", Format: "text", NoFollow: c.noFollow}
			aim(t, &o.Connection, all)
			err := o.Run(t.Context(), closed, t.Logf)
			require.ErrorContains(t, err, c.says)
			require.ErrorContains(t, err, "to continue: --from "+c.from)
		}
	}
}
