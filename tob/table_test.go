package tob_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/register"
	"paxon/tob"
)

func TestDecideSkipsWhatTheBroadcastWouldSkip(t *testing.T) {
	c := tob.NewClients(tob.Limits{ClientIdle: 100, Clients: 10}, false, tob.Checkpoint{Next: 1})
	run := func(first uint64, payloads ...[]byte) []byte {
		return tob.AppendRun(nil, tob.Client{Process: 1, Born: 1}, first, payloads)
	}
	a, b, d := []byte("a"), []byte("b"), []byte("d")
	require.Equal(t, `["a"]`, tob.Describe(c.Decide(run(1, a))))
	require.Equal(t, `["b"]`, tob.Describe(c.Decide(slices.Concat(run(1, a, b), run(4, d)))))
	require.Empty(t, c.Decide(tob.Noop()))
	require.EqualValues(t, 4, c.Next())
}

// learnsNothing is a Preorder that leaves every message to consensus.
type learnsNothing struct{}

func (learnsNothing) Learned(register.Instance) []tob.Broadcast { return nil }
func (learnsNothing) Plan(tob.Epoch, bool) tob.Plan             { return tob.Plan{} }

// TO3: the table of a snapshot is that of the broadcast. With a Preorder, one instance can both end an epoch
// and bring a lower limit of clients into force.
func TestATableThatFollowsEqualsThatOfTheBroadcast(t *testing.T) {
	for _, preorder := range []tob.Preorder{nil, learnsNothing{}} {
		e := newEnd(t)
		parts := e.Parts
		follower := tob.NewClients(e.limits, preorder != nil, tob.Checkpoint{Next: 1})
		parts.Preorder, parts.Configurations = preorder, nil
		parts.Deliver = func(_ register.Instance, batch register.Value) { follower.Deliver(batch) }
		e.TOB = tob.New(parts)
		fewer, err := tob.Edit{Limits: tob.Agreed{Clients: 1}}.Apply(e.Configurations.Latest())
		require.NoError(t, err)
		two := join(batch(stranger(0), 1, "a"), batch(stranger(1), 1, "b"))
		for _, b := range []register.Value{two, fewer.Batch(), tob.Noop(), two, tob.Noop()} {
			e.learn(e.Next(), b)
			require.Equal(t, e.Table(), follower.Checkpoint(), "with %T, below L%d", preorder, e.Next())
		}
		require.Equal(t, 1, e.Configurations.Current().Limits.Clients)
	}
}
