package machine_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
)

// withWrongLearners adds learners to a cluster. Their machines have the same mistake.
func withWrongLearners(t *testing.T, members int, learners []process.ID, test func(*cluster)) {
	t.Helper()
	run(t, nodetest.Config{Processes: members, Spares: len(learners)}, func(c *machine.Config, m *counter) {
		if c.Node.Join {
			m.counts["a"] = 7
		}
	}, func(c *cluster) {
		e := node.Edit{Learn: learners, Addresses: map[process.ID]string{}}
		for _, id := range learners {
			e.Addresses[id] = nodetest.Address(id)
		}
		c.Start(learners...)
		_, err := c.Node(1).Edit(c.ctx, e)
		require.NoError(c.t, err)
		for _, id := range learners {
			require.NoError(c.t, c.at[id].Read(c.ctx, func(*counter) {}))
		}
		c.do(c.at[1], "a", 1)
		c.pass(2 * time.Second)
		test(c)
	})
}

func TestLearnersDoNotOutvoteMembers(t *testing.T) {
	learners := []process.ID{4, 5, 6, 7}
	withWrongLearners(t, 3, learners, func(c *cluster) {
		for _, id := range learners {
			require.ErrorAs(c.t, c.AwaitEnd(id), new(*machine.DiffersError))
		}
		c.agree(map[string]int{"a": 1}, 1, 2, 3)
	})
}

func TestASingleMemberAndItsLearnersStopNoProcess(t *testing.T) {
	withWrongLearners(t, 1, []process.ID{2, 3}, func(c *cluster) {
		require.Len(c.t, c.Running(), 3)
	})
}
