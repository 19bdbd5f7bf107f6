package released_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/released"
	"paxon/seasons"
	"paxon/tob"
)

// The last four clients were named before any of them sent. A start replays their messages, and the first
// rule for a full table would forget three of them.
func TestPledged(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	dir := released.Unpack(t, "pledged")
	options := seasons.DefaultOptions()
	options.Limits.Clients = 8
	expected := messages(t, dir)
	require.Len(t, expected, 12)
	for _, n := range open(t, node.Config{Cluster: "released", Options: &options}, dir, "p", 1, 2, 3) {
		requireDelivers(ctx, t, n, expected)
		for _, m := range expected[8:] {
			client, err := tob.ParseClient(strings.TrimPrefix(string(m.Payload), "from "))
			require.NoError(t, err)
			at, err := n.BroadcastAs(ctx, tob.Broadcast{Client: client, Sequence: 1, Payload: m.Payload})
			require.NoError(t, err)
			require.EqualValues(t, m.Instance, at.Instance)
		}
	}
}
