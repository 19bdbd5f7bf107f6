package node

import (
	"context"
	"errors"

	"paxon/internal/deep"
	"paxon/node/internal/host"
	"paxon/omega"
	"paxon/process"
	"paxon/tob"
)

// awaitPreferred waits until the preferred leader of a configuration leads, and returns the configuration by
// which it does. A preference names an incarnation. That is outdated if the process was down, or had just
// restarted, when the leader proposed it. The edit is then made again. So it is if the process was deposed
// meanwhile.
func (n *Node) awaitPreferred(ctx context.Context, c tob.Configuration) (tob.Configuration, error) {
	for p := c.Leader.Process; ; {
		waiting, cancel := context.WithTimeout(ctx, n.options.Omega.Timeout)
		err := n.awaitLeader(waiting, func(leader process.ID) bool { return leader == p })
		if cancel(); !errors.Is(err, context.DeadlineExceeded) || ctx.Err() != nil {
			return c, err
		}
		outdated, err := host.Ask(ctx, n.host, func() bool {
			now := n.roster.configurations.Latest()
			return now.Leader.Process == p &&
				(now.Leader.Incarnation < n.loop.parts.Epoch(p) || n.deposedDespite(now))
		})
		if err != nil {
			return c, err
		}
		if !outdated {
			continue
		}
		again, err := n.attempt(ctx, Edit{Leader: p}, tob.Edit{Leader: p})
		if rejects(err) { // The first attempt was made, so the error must not say that nothing has changed.
			return tob.Configuration{}, &UndoneError{deep.Copy(*n.roster.latest.Load())}
		}
		if err != nil {
			return c, err
		}
		c = again
	}
}

// deposedDespite reports whether the preferred leader of a configuration has reached it, and is deposed all
// the same. Only a further configuration pardons it before its probation ends. It runs on the loop.
func (n *Node) deposedDespite(c tob.Configuration) bool {
	p := c.Leader.Process
	return (p == n.id || n.loop.heard[p].next >= c.From) && n.loop.parts.WhyLeft(p) == omega.Silent
}
