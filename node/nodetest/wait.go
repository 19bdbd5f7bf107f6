package nodetest

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"paxon/internal/hidden"
	"paxon/internal/wait"
	"paxon/node"
	"paxon/process"
	"paxon/tob"
)

// interval is the time between two checks of Eventually.
const interval = time.Millisecond

// AwaitLeader waits until the given processes, by default all that run, follow the same one of them, and
// returns that. A process that is cut off from a majority follows none, so leave it out.
func (c *Cluster) AwaitLeader(ids ...process.ID) process.ID {
	c.t.Helper()
	ids = c.chosen(ids)
	if len(ids) == 0 {
		c.fatal(errors.New("no process runs, so none can lead: start some before"))
	}
	var leader process.ID
	c.Eventually(func() error {
		leader = 0
		for _, id := range ids {
			follows := c.Node(id).Leader()
			if follows == 0 {
				return fmt.Errorf("a leader: %v follows none", id)
			}
			if leader = cmp.Or(leader, follows); follows != leader || !slices.Contains(ids, follows) {
				return fmt.Errorf("one leader among %v: %v follows %v", ids, id, follows)
			}
		}
		return nil
	})
	return leader
}

// AwaitDelivered waits until the given processes, by default all learners that run, have delivered the
// message at a position. node.Config.Deliver has then been called. A reader of Deliveries may still be
// behind: use Eventually for it.
func (c *Cluster) AwaitDelivered(at tob.Position, ids ...process.ID) {
	c.t.Helper()
	ctx, cancel := c.patience()
	defer cancel()
	learners := 0
	for _, id := range c.chosen(ids) {
		n := c.Node(id)
		err := n.Cursor(at).Wait(ctx)
		if _, other := errors.AsType[*node.NotLearnerError](err); other && len(ids) == 0 {
			continue
		}
		if err == nil {
			_, err = n.Status(ctx) // After it the iteration of the event loop with the delivery is over.
		}
		if err != nil {
			c.fatal(fmt.Errorf("%v has not delivered %v: %w", id, at, err))
		}
		learners++
	}
	if learners == 0 {
		c.fatal(fmt.Errorf("no learner runs, so none has delivered %v: start one before", at))
	}
	c.settle()
}

// AwaitEnd waits until a process has ended by itself, and returns the reason. A process does so if its disk
// fails, or if its application calls node.Node.Fail. Without AwaitEnd that fails the test.
func (c *Cluster) AwaitEnd(id process.ID) error {
	c.t.Helper()
	now := c.member(id).now.Load()
	now.awaited.Store(true)
	ctx, cancel := c.patience()
	defer cancel()
	select {
	case <-now.node.Done():
	case <-ctx.Done():
		c.fatal(fmt.Errorf("%v has not ended: %w", id, wait.Cause(ctx)))
	}
	c.settle()
	return now.node.Err()
}

// settle waits for the lines that the processes have logged, so that a test can read them after a wait.
func (c *Cluster) settle() {
	for _, id := range c.ids {
		if now := c.members[id].now.Load(); now != nil {
			hidden.Get(now.node).Lines.Settle()
		}
	}
}

// Eventually calls check every millisecond, on the goroutine of the caller, until it returns nil.
func (c *Cluster) Eventually(check func() error) {
	c.t.Helper()
	ctx, cancel := c.patience()
	defer cancel()
	ticks := time.NewTicker(interval)
	defer ticks.Stop()
	for {
		err := check()
		if err == nil {
			c.settle()
			return
		}
		if lost := c.lost(); lost != nil {
			c.fatal(errors.Join(err, lost))
		}
		select {
		case <-ticks.C:
		case <-ctx.Done():
			c.fatal(fmt.Errorf("waited in vain for %v: %w", c.config.Patience, err))
		}
	}
}
