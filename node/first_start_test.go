package node_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/sirupsen/logrus"
	"github.com/sirupsen/logrus/hooks/test"
	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

// movedOn returns a cluster whose next process has become a member. Its founders were removed, and have lost
// their disks.
func movedOn(t *testing.T, config nodetest.Config) (c *nodetest.Cluster, heir process.ID) {
	t.Helper()
	config.Spares, config.Patience = 1, 4*soon
	c = nodetest.New(t, config)
	founders := c.Running()
	heir = process.ID(len(founders) + 1)
	c.AwaitLeader()
	c.Start(heir)
	mustEdit(t, c.Node(1), adding([]process.ID{heir}))
	c.AwaitDelivered(c.Broadcast(1, []byte("first")))
	mustEdit(t, c.Node(heir), node.Edit{Remove: founders})
	for _, id := range founders {
		require.ErrorIs(t, c.AwaitEnd(id), node.ErrRemoved)
		_ = c.Node(id).Close() // It frees the directory.
		require.NoError(t, c.Files(id).RemoveAll(id.String()))
	}
	return c, heir
}

func TestAFounderAsksBeforeItsFirstStart(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var member *node.Node
		ask := func(ctx context.Context, a node.Applicant) (node.Ticket, error) {
			if member == nil {
				return node.Ticket{}, errors.New("nobody is there")
			}
			return member.Admit(ctx, a)
		}
		c, heir := movedOn(t, nodetest.Config{
			Processes: 1, Configure: func(_ process.ID, c *node.Config) { c.Joining.Ask = ask },
		})
		member = c.Node(heir)
		var wrong *node.ConfigError
		require.ErrorAs(t, c.TryStart(1), &wrong)
		require.Contains(t, wrong.Came, "p1 has run before")
		_, err := c.Files(1).Stat("p1")
		require.Error(t, err, "the start has made no file")
	})
}

func TestALateFounderStartsAlthoughItsClusterAnswers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		logger, log := test.NewNullLogger()
		var first *node.Node
		c := nodetest.New(t, nodetest.Config{Open: func(c node.Config) (n *node.Node, err error) {
			if c.Logger = logger; first != nil {
				c.Joining.Ask = first.Admit
			}
			if n, err = node.Open(c); first == nil {
				first = n
			}
			return n, err
		}})
		c.AwaitDelivered(c.Broadcast(3, []byte("first")))
		c.Stop(3)
		c.Start(3)
		warned := 0
		for _, e := range log.AllEntries() {
			if e.Level == logrus.WarnLevel && strings.HasPrefix(e.Message, "founding a new cluster") {
				warned++
			}
		}
		require.Equal(t, 3, warned, "once for each founder")
	})
}

// The second cluster has retired the number of the heir, and tells the heir so.
func TestASecondClusterStopsNoProcessOfTheFirst(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, heir := movedOn(t, nodetest.Config{Processes: 1})
		c.Isolate(heir)
		c.Start(1)
		second := c.Node(1)
		ctx, cancel := context.WithTimeout(t.Context(), soon)
		defer cancel()
		_, err := second.Edit(ctx, adding([]process.ID{heir}))
		require.ErrorIs(t, err, context.DeadlineExceeded)
		mustEdit(t, second, node.Edit{Cancel: true})
		alone := func(all []node.Member) bool { return len(all) == 1 }
		require.NoError(t, second.AwaitMembers(t.Context(), alone))
		c.Heal()
		c.Eventually(func() error {
			if s, err := second.Status(t.Context()); err != nil || s.Links.Refused == 0 {
				return errors.Join(err, errors.New("the heir has not dialled"))
			}
			return nil
		})
		require.NotEqual(t, tob.Position{}, c.Broadcast(heir, []byte("later")))
	})
}
