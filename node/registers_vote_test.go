package node_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/sirupsen/logrus"
	logtest "github.com/sirupsen/logrus/hooks/test"
	"github.com/stretchr/testify/require"

	"paxon/node/nodetest"
	"paxon/process"
)

func TestAnEmptiedVoterOfRegistersRefusesItsVoteAndIsReplaced(t *testing.T) {
	const advice, oldSize, newSize = "paxon kv members replace 4 ID=HOST:PORT", 100, 200
	withRegisters(t, nodetest.Config{}, func(t *testing.T, c *keyed) {
		t.Helper()
		// p3 misses the promotion of p4, and a write.
		require.NoError(t, c.set(1, oldSize, time.Second))
		c.edit(2, adding([]process.ID{4}, 1))
		c.Stop(3)
		c.start("first", 4)
		require.NoError(t, c.set(2, newSize, time.Second))
		c.Stop(1, 2, 4)

		// p3 meets the empty directory first. It then learns the members from p2, which cannot reach p4.
		c.start("first", 3)
		c.start("emptied", 4)
		log := logtest.NewLocal(c.at[4].Log().WithFields(nil).Logger)
		c.Cut(2, 4)
		c.Cut(4, 2)
		c.start("first", 2)
		c.Stop(2)
		c.settle()

		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		_, err := c.at[3].Read(ctx, "key")
		require.ErrorIs(t, err, context.DeadlineExceeded)
		require.ErrorContains(t, c.at[3].Ready(t.Context()), "no quorum")
		require.ErrorContains(t, c.at[4].Ready(t.Context()), advice)
		require.Equal(t, c.status(3).Configuration.Epoch, c.status(4).Unearned)
		var levels []logrus.Level
		for _, entry := range log.AllEntries() {
			if strings.Contains(entry.Message, advice) {
				levels = append(levels, entry.Level)
			}
		}
		require.Equal(t, []logrus.Level{logrus.ErrorLevel}, levels)

		// The operator follows the advice. The cluster then survives the loss of p2.
		c.Cut(4, 5) // p5 may hear of the lost directory from p2, and would then stop p4.
		c.Cut(5, 4)
		c.start("first", 2, 5)
		c.edit(3, adding([]process.ID{5}, 4))
		c.Stop(2, 4)
		state, err := c.at[5].Read(t.Context(), "key")
		require.NoError(t, err)
		require.Len(t, state.Value, newSize)
	})
}
