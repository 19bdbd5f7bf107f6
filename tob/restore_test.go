package tob

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestDecideSkipsWhatTheBroadcastWouldSkip(t *testing.T) {
	c := NewClients(Limits{ClientIdle: 100, Clients: 10}, false, Checkpoint{Next: 1})
	run := func(first uint64, payloads ...[]byte) []byte {
		return AppendRun(nil, Client{Process: 1, Born: 1}, first, payloads)
	}
	a, b, d := []byte("a"), []byte("b"), []byte("d")
	require.Equal(t, `["a"]`, Describe(c.Decide(run(1, a))))
	require.Equal(t, `["b"]`, Describe(c.Decide(slices.Concat(run(1, a, b), run(4, d)))))
	require.Empty(t, c.Decide(Noop()))
	require.EqualValues(t, 4, c.Next())
}
