package backup_test

import (
	"fmt"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/node/storage"
	"paxon/process"
	"paxon/tob"
)

// add starts a spare, and makes it a member in the place of some others.
func add(t *testing.T, c *nodetest.Cluster, at, p process.ID, remove ...process.ID) {
	t.Helper()
	c.Start(p)
	_, err := c.Node(at).Edit(t.Context(), node.Edit{
		Add: []process.ID{p}, Remove: remove, Addresses: map[process.ID]string{p: nodetest.Address(p)},
	})
	require.NoError(t, err)
	for _, gone := range remove {
		require.ErrorIs(t, c.AwaitEnd(gone), node.ErrRemoved)
	}
}

// requireOneOrder broadcasts at each process, and compares the histories.
func requireOneOrder(t *testing.T, c *nodetest.Cluster, want []string, ids ...process.ID) []string {
	t.Helper()
	for _, p := range ids {
		want = append(want, send(c, p, 1, fmt.Sprint("at ", p))...)
	}
	for _, p := range ids {
		c.Eventually(func() error {
			if got := history(t, c.Node(p)); len(got) < len(want) {
				return fmt.Errorf("%v has %q", p, got)
			}
			return nil
		})
		require.Equal(t, want, history(t, c.Node(p)), p)
	}
	return want
}

// The history has configurations of the old cluster, which have retired the number of a newcomer.
func TestNewcomersOfARestoredClusterHaveTheFoundersOrder(t *testing.T) {
	for _, variant := range []string{"", "winter", "multi", "cheap+fall+spring"} {
		t.Run(variant, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				old := nodetest.New(t, nodetest.Config{Spares: 1})
				want := send(old, 1, 3, "old")
				add(t, old, 1, 4, 3)
				config := nodetest.Config{Processes: 1, Spares: 4, Variant: variant}
				c := take(t, old.Node(1)).restore(t, config)
				add(t, c, 1, 3)
				want = requireOneOrder(t, c, want, 3, 1)
				add(t, c, 3, 5, 1) // The table outlives the founder, and a restart.
				if variant != "winter" {
					c.PowerFailure(3, 5)
					c.Start(3, 5)
				}
				requireOneOrder(t, c, want, 5, 3)
			})
		})
	}
}

// The old cluster has filled its table of clients.
func TestANewcomerOfARestoredClusterSkipsWhatTheFoundersSkip(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		config := nodetest.Config{Spares: 1, Configure: func(_ process.ID, c *node.Config) {
			c.Options.Limits.Clients = 4
		}}
		first := func(c *nodetest.Cluster, client tob.Client) string {
			m := tob.Broadcast{Client: client, Sequence: 1, Payload: []byte("first")}
			at, err := c.Node(1).BroadcastAs(t.Context(), m)
			require.NoError(t, err)
			return fmt.Sprint(at, " first")
		}
		client := func(c *nodetest.Cluster) tob.Client {
			client, err := c.Node(1).NewClient(t.Context())
			require.NoError(t, err)
			return client
		}
		var want []string
		var last tob.Client
		old := nodetest.New(t, config)
		for range 4 {
			last = client(old)
			want = append(want, first(old, last))
		}
		c := take(t, old.Node(1)).restore(t, config)
		add(t, c, 1, 4, 3)
		_, err := c.Node(4).BroadcastAs(t.Context(), tob.Broadcast{Client: last, Sequence: 2})
		require.ErrorIs(t, err, node.ErrExpired)
		a, b := client(c), client(c)
		requireOneOrder(t, c, append(want, first(c, a), first(c, b)), 1, 4)
	})
}

// Without an origin, a directory is as the release 563d37ee has restored it.
func TestEachProcessLearnsWhereTheBackupEnds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		old := nodetest.New(t, nodetest.Config{})
		want := send(old, 1, 3, "old")
		require.Zero(t, old.Node(1).RestoredAt())
		b := take(t, old.Node(1))
		b.earlier = true
		c := b.restore(t, nodetest.Config{Processes: 2, Spares: 2})
		add(t, c, 1, 3)
		want = requireOneOrder(t, c, want, 1, 2, 3)
		for _, p := range []process.ID{1, 2, 3} {
			require.Equal(t, b.Next, c.Node(p).RestoredAt())
		}
		c.Stop(1, 2, 3)
		for _, p := range []process.ID{1, 2, 3} {
			require.NoError(t, c.Files(p).Remove(p.String()+"/lineage.json"))
			forgetOrigin(t, c, p)
			c.Start(p)
		}
		add(t, c, 1, 4)
		requireOneOrder(t, c, want, 1, 2, 3, 4)
		require.Zero(t, c.Node(4).RestoredAt())
	})
}

// forgetOrigin takes the origin out of identity.json.
func forgetOrigin(t *testing.T, c *nodetest.Cluster, p process.ID) {
	t.Helper()
	options := storage.Options{FS: c.Files(p)}
	stopped, err := storage.OpenStopped(p.String(), options)
	require.NoError(t, err)
	require.NoError(t, stopped.Close())
	s, err := storage.Open(p.String(), stopped.Identity, options)
	require.NoError(t, err)
	require.NoError(t, s.SetOrigin("", false))
	require.NoError(t, s.Close())
}
