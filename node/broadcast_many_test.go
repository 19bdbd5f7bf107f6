package node_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

// Two processes get the messages of one client in groups that overlap, and that exceed their room.
func TestSubmitAllAsDeliversOverlappingGroupsOnce(t *testing.T) {
	const count = 100
	c := nodetest.New(t, nodetest.Config{
		Processes: 3,
		Configure: func(_ process.ID, c *node.Config) { c.Options.Limits.Pending = 32 },
	})
	name, err := c.Node(1).NewClient(t.Context())
	require.NoError(t, err)
	var payloads [][]byte
	for i := range count {
		payloads = append(payloads, fmt.Append(nil, i))
	}
	type answer struct {
		index   int
		outcome tob.Outcome
	}
	answers, submitted := make(chan answer, 2*count), 0
	for _, group := range []struct {
		at       process.ID
		from, to int
	}{{2, 5, 25}, {1, 0, 60}, {2, 40, count}} {
		taken, err := c.Node(group.at).SubmitAllAs(t.Context(), name, uint64(group.from+1),
			payloads[group.from:group.to], func(first, count int, o tob.Outcome) {
				for i := range count {
					answers <- answer{group.from + first + i, o.After(i)}
				}
			})
		require.NoError(t, err)
		require.Equal(t, group.to-group.from, taken)
		submitted += taken
	}
	var positions []tob.Position
	for d, err := range c.Node(3).Deliveries(t.Context(), tob.Position{}) {
		require.NoError(t, err)
		i := len(positions)
		want := tob.Broadcast{Client: name, Sequence: uint64(i + 1), Payload: payloads[i]}
		require.Equal(t, want, d.Broadcast)
		if positions = append(positions, d.Position); len(positions) == count {
			break
		}
	}
	placed := map[int]bool{}
	for range submitted {
		a := <-answers
		require.Equal(t, tob.Outcome{Status: tob.Delivered, Position: positions[a.index]}, a.outcome)
		placed[a.index] = true
	}
	require.Len(t, placed, count)
}
