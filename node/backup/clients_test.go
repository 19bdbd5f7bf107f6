package backup_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

func sendAs(t *testing.T, at *node.Node, client tob.Client, sequence uint64) error {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	_, err := at.BroadcastAs(ctx, tob.Broadcast{Client: client, Sequence: sequence, Payload: []byte("m")})
	return err
}

func newClient(t *testing.T, at *node.Node) tob.Client {
	t.Helper()
	client, err := at.NewClient(t.Context())
	require.NoError(t, err)
	return client
}

// In the second round the lost cluster is itself a restored one, and has more processes than the new one.
func TestAClientThatIsNewerThanTheBackupExpires(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{})
		for _, processes := range []int{3, 2} {
			send(c, 1, 1, "before")
			b := take(t, c.Node(1))
			var late []tob.Client
			for p := process.ID(1); p <= 3; p++ {
				client := newClient(t, c.Node(p))
				require.NoError(t, sendAs(t, c.Node(p), client, 1))
				late = append(late, client)
			}

			c = b.restore(t, nodetest.Config{Processes: processes})
			for range late { // The new cluster passes the births of those clients.
				send(c, 2, 1, "after")
			}
			for _, client := range late {
				require.ErrorIs(t, sendAs(t, c.Node(2), client, 2), node.ErrExpired, client)
			}
		}
	})
}

func TestARestoredClusterKeepsItsOwnClients(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		old := nodetest.New(t, nodetest.Config{})
		send(old, 1, 1, "before")
		c := take(t, old.Node(1)).restore(t, nodetest.Config{})
		early := newClient(t, c.Node(1))
		require.NoError(t, sendAs(t, c.Node(2), early, 1))

		unused := newClient(t, c.Node(1))
		c.Stop(1)
		second := make(chan error)
		go func() { second <- sendAs(t, c.Node(2), unused, 2) }()
		synctest.Wait()
		require.NoError(t, sendAs(t, c.Node(3), unused, 1))
		require.NoError(t, <-second, "a message may come before its predecessor")
	})
}
