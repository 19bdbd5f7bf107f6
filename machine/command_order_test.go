package machine_test

import (
	"context"
	"testing"

	"paxon/machine"
	"paxon/node/nodetest"
)

// The leader has got the first command when all links break. The correction is decided without that leader,
// and its count shows that it comes second. The leader then returns, and adds nothing.
func TestACorrectionThroughTheSameReplicaComesLast(t *testing.T) {
	run(t, nodetest.Config{}, nil, func(c *cluster) {
		leader := c.AwaitLeader()
		sender, other := leader%3+1, (leader+1)%3+1
		c.do(c.at[sender], "before", 1)
		c.Isolate(other)
		c.Cut(leader, sender)
		c.fails(c.at[sender], "key", machine.ErrUnknown, context.DeadlineExceeded)
		c.Kill(leader)
		c.Heal()
		c.do(c.at[sender], "key", 2)
		c.Start(leader)
		c.Kill(other)
		c.do(c.at[leader], "after", 1)
		c.agree(map[string]int{"before": 1, "key": 2, "after": 1})
	})
}
