package journal

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/history/journals"
	"paxon/internal/ports"
	"paxon/node"
	"paxon/process"
)

// FuzzRequest wants one more entry for each command that is answered, and none for other requests.
func FuzzRequest(f *testing.F) {
	free, err := ports.Free(1)
	require.NoError(f, err)
	peers := map[process.ID]string{1: free[0]}
	config := node.Config{Cluster: "c", Process: 1, Dir: f.TempDir(), Peers: peers, AutoInit: true}
	_, err = Open(config, "paper", false)
	require.ErrorContains(f, err, "expected memory or durable")
	s, err := Open(config, Durable, false)
	require.NoError(f, err)
	f.Cleanup(func() { require.NoError(f, s.Close()) })
	for _, kind := range []string{"do", "read", "view", "whole", "session", "term", "step", "other"} {
		for _, ticket := range []string{"", "x", "1-0000000000000002-1"} {
			f.Add(kind, ticket, []byte("a  "))
		}
	}
	f.Fuzz(func(t *testing.T, kind, ticket string, command []byte) {
		var before, after Reply
		require.NoError(t, s.answer(t.Context(), journals.Read, nil, &before))
		err := s.answer(t.Context(), journals.Kind(kind), command, &Reply{Ticket: ticket})
		if err == nil && (kind == "do" || kind == "term") {
			before.State.Length++
		}
		require.NoError(t, s.answer(t.Context(), Whole, nil, &after))
		require.Len(t, after.Entries, before.State.Length)
	})
}
