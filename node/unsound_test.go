package node_test

import (
	"errors"
	"slices"
	"testing"
	"testing/synctest"

	"github.com/sirupsen/logrus"
	"github.com/sirupsen/logrus/hooks/test"
	"github.com/stretchr/testify/require"

	"paxon/internal/hidden"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/seasons"
)

func TestOnlyAnExistingDirectoryOpensWithAnUnsoundVariant(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		v := seasons.Paxos()
		v.Name, v.Enough = "pairs", func(_ bool, _, acked []process.ID) bool { return len(acked) >= 2 }
		running := v.WithAnyQuorums() // As in an earlier release.
		log, entries := test.NewNullLogger()
		warned := func() bool {
			synctest.Wait()
			defer entries.Reset()
			return slices.ContainsFunc(entries.AllEntries(), func(e *logrus.Entry) bool {
				err, _ := e.Data[logrus.ErrorKey].(error)
				return errors.Is(err, seasons.ErrUnsound)
			})
		}
		var fresh node.Config
		c := nodetest.New(t, nodetest.Config{Processes: 4, Configure: func(_ process.ID, c *node.Config) {
			c.Composition, c.Logger = new(running), log
			fresh = *c
		}})
		at := c.Broadcast(1, []byte("before"))
		require.False(t, warned())

		c.Stop(1, 2, 3, 4)
		running = v
		c.Start(1, 2, 3, 4)
		c.AwaitDelivered(at, 1, 2, 3, 4)
		require.True(t, warned())
		require.Contains(t, hidden.Get(c.Node(1)).Warnings.All()["variant"], "unsound")
		fresh.Dir = "new"
		require.ErrorAs(t, fresh.Check(), new(*seasons.QuorumError))

		_, err := c.Node(1).Edit(t.Context(), node.Edit{Remove: []process.ID{4}})
		require.NoError(t, err, "pairs of three processes meet")
		c.Stop(1)
		c.Start(1)
		require.False(t, warned())
		require.Empty(t, hidden.Get(c.Node(1)).Warnings.All())
	})
}
