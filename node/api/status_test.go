package api

import (
	"encoding/json"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/link"
	"paxon/omega"
)

// The status has the reason why a peer was refused, on both sides.
func TestStatusSaysWhyPeersAreRefused(t *testing.T) {
	s := statusOf(node.Status{
		Peers: []node.Peer{{ID: 2, Problem: "refused by p2"}},
		Links: link.Stats{Refused: 1, Refusal: "p2 has other members"},
	})
	require.Equal(t, "refused by p2", s.Peers[0].Problem)
	require.Equal(t, "p2 has other members", s.Refusal)
}

func TestStatusSaysWhyTheLeaderChanged(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		written := func(c node.LeaderChange) string {
			text, err := json.Marshal(statusOf(node.Status{LastChange: c}))
			require.NoError(t, err)
			return string(text)
		}
		require.NotContains(t, written(node.LeaderChange{}), "lastChange")
		at := time.Now().Add(-1500 * time.Millisecond)
		require.Contains(t, written(node.LeaderChange{Former: 3, Cause: omega.Silent, At: at}),
			`"lastChange":{"former":3,"cause":"silent","age":1.5}`)
	})
}
