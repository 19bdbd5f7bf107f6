package nodetest_test

import (
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/node/storage"
)

func TestTheFilesOfAProcessThatHasEndedCanBeReadAndChanged(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{})
		at := c.Broadcast(1, []byte("a"))
		c.Stop(1)
		s, err := node.OpenSurvivor("p1", storage.Options{FS: c.Files(1)})
		require.NoError(t, err)
		require.Greater(t, s.Next, at.Instance)
		require.NoError(t, s.Close())

		require.NoError(t, c.Files(1).Rename("p1/identity.json", "identity.json"))
		require.ErrorContains(t, c.TryStart(1), "identity.json")
		require.NoError(t, c.Files(1).Rename("identity.json", "p1/identity.json"))
		require.NoError(t, c.TryStart(1))
		c.Broadcast(1, []byte("b"))
	})
}

// The cleanup of the cluster needs the lock that TryStart holds during Config.Open.
func TestOpenMayEndTheTestDuringTryStart(t *testing.T) {
	require.Equal(t, "no second start", outcome(func(t testing.TB) {
		t.Helper()
		started := false
		c := nodetest.New(t, nodetest.Config{Processes: 1, Open: func(c node.Config) (*node.Node, error) {
			if started {
				t.Fatalf("no second start")
			}
			started = true
			return node.Open(c)
		}})
		c.Stop(1)
		_ = c.TryStart(1)
	}))
}
