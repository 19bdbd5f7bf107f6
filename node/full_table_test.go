package node_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/wait"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/seasons/catalog"
	"paxon/tob"
)

const tableRoom = 8

func smallTable(_ process.ID, c *node.Config) { c.Options.Limits.Clients = tableRoom }

// firstMessages names some clients at a process, and returns the first message of each.
func firstMessages(t *testing.T, at *node.Node, clients int) (all []tob.Broadcast) {
	t.Helper()
	for range clients {
		client, err := at.NewClient(t.Context())
		require.NoError(t, err)
		all = append(all, tob.Broadcast{Client: client, Sequence: 1, Payload: []byte("m")})
	}
	return all
}

// beginTogether names several clients before any of them sends.
func beginTogether(t *testing.T, at *node.Node, clients int) []tob.Broadcast {
	t.Helper()
	all := firstMessages(t, at, clients)
	for _, m := range all {
		_, err := at.BroadcastAs(t.Context(), m)
		require.NoError(t, err)
	}
	return all
}

func TestAFullTableTakesSendersThatBeginTogether(t *testing.T) {
	for name, config := range map[string]nodetest.Config{
		"default": {Variant: catalog.Default}, "alone": {Processes: 1},
		"raft": {Variant: "raft"}, "mencius": {Variant: "mencius"}, "cheap": {Variant: "cheap"},
		"winter": {Variant: "winter"},
		"roles":  {Variant: "roles=c.p.a.a.a.l.l", Processes: 7},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				config.Configure = smallTable
				c := nodetest.New(t, config)
				oldest := beginTogether(t, c.Node(1), tableRoom)[0]
				require.NoError(t, wait.For(t.Context(), time.Second))
				for range 2 * tableRoom {
					beginTogether(t, c.Node(1), 3)
				}
				_, err := c.Node(1).BroadcastAs(t.Context(), oldest)
				require.ErrorIs(t, err, node.ErrExpired, "the retry of a forgotten client")
			})
		})
	}
}

func TestAFullTableTakesSendersWhileAProcessIsDown(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Configure: smallTable})
		c.Broadcast(1, []byte("all are up"))
		c.Kill(3)
		beginTogether(t, c.Node(1), tableRoom-1)
		for range 2 * tableRoom {
			beginTogether(t, c.Node(1), 3)
		}
	})
}

// The history has several new clients in a row, which the first rule would skip in a replay.
func TestTheRuleOfAFullTableOutlastsRestartsAndReachesNewcomers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Spares: 1, Configure: smallTable})
		beginTogether(t, c.Node(1), tableRoom)
		require.NoError(t, wait.For(t.Context(), time.Second))
		sent := beginTogether(t, c.Node(2), 4)
		c.Kill()
		c.Start(1, 2)
		c.AwaitDelivered(c.Broadcast(1, []byte("p3 is down")), 2)
		sent = append(sent, beginTogether(t, c.Node(2), 3)...)

		c.Start(3, 4)
		edit := node.Edit{Add: []process.ID{4}, Addresses: map[process.ID]string{4: nodetest.Address(4)}}
		_, err := c.Node(1).Edit(t.Context(), edit)
		require.NoError(t, err)
		for _, m := range sent {
			want, err := c.Node(2).BroadcastAs(t.Context(), m)
			require.NoError(t, err)
			got, err := c.Node(4).BroadcastAs(t.Context(), m)
			require.NoError(t, err)
			require.Equal(t, want, got)
		}
		beginTogether(t, c.Node(4), 3)
	})
}
