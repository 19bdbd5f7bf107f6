package clientcmd

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/client"
)

func TestAListWithoutALeaderShowsTheUnreachable(t *testing.T) {
	listed := func(processes ...client.Member) string {
		var out strings.Builder
		var members Members
		require.NoError(t, members.print(&out, client.Members{Processes: processes}))
		return out.String()
	}
	alone := listed(client.Member{ID: 1, Connected: true}, client.Member{ID: 2}, client.Member{ID: 3})
	require.Equal(t, 2, strings.Count(alone, "unreachable"))
	require.Contains(t, alone, "knows none that leads")

	removed := listed(client.Member{ID: 2}, client.Member{ID: 3})
	require.NotRegexp(t, "unreachable|leads", removed)
}
