package bench

import (
	"context"
	"time"

	"paxon/internal/wait"
)

const (
	// catchUpDowntimes is after how many times its downtime a member is given up, or after stallTime.
	catchUpDowntimes = 10
	// abreastTime is by how much a member that has caught up may lag, beside the time of the links.
	abreastTime = 100 * time.Millisecond
)

// roll restarts all members in turn, the leader first. Each has an equal share of the window, or the time
// that it needs to catch up. With a Bandwidth it is down for that share, so that it has a backlog to fetch.
func (c *cluster) roll(ctx context.Context, o *Outage, window time.Duration) error {
	begun, n := time.Now(), len(c.children)
	share := window / time.Duration(n)
	for i := range n {
		member := (memberOf(o.Leader) + i) % n
		if err := c.stopInOrder(ctx, member); err != nil {
			return err
		}
		if c.setting.Bandwidth > 0 {
			r, err := c.returnAfter(ctx, member, share)
			if o.Returns = append(o.Returns, r); err != nil || r.Behind {
				return err
			}
			continue
		}
		if err := c.restart(ctx, member); err != nil {
			return err
		}
		if err := c.awaitApplied(ctx, member, stallTime); err != nil {
			return err
		}
		if err := wait.For(ctx, share*time.Duration(i+1)-time.Since(begun)); err != nil {
			return err
		}
	}
	return nil
}

// stopInOrder ends a member by SIGTERM, and first keeps what it has counted.
func (c *cluster) stopInOrder(ctx context.Context, member int) error {
	if _, err := c.takeovers(ctx); err != nil {
		return err
	}
	if err := c.keepCosts(ctx, c.children[member]); err != nil {
		return err
	}
	return c.children[member].terminate(ctx)
}

// returnAfter starts a member after a time, and measures its catch-up. On full links, a member reaches each
// goal in the end, although it may never gain. So it has caught up only once it reaches a goal quickly.
func (c *cluster) returnAfter(ctx context.Context, member int, down time.Duration) (r Return, err error) {
	stopped := time.Now()
	if err := wait.For(ctx, down); err != nil {
		return r, err
	}
	if err := c.restart(ctx, member); err != nil {
		return r, err
	}
	s, opened := c.setting, time.Now()
	r.Down = opened.Sub(stopped).Seconds()
	patience := max(stallTime, catchUpDowntimes*down)
	quickly := abreastTime + s.linkRate().Time(s.Outstanding*s.Size*s.Processes)
	for r.Behind = true; r.Behind && time.Since(opened) < patience; {
		asked := time.Now()
		if err := c.awaitApplied(ctx, member, patience+stallTime); err != nil {
			return r, err
		}
		r.CatchUp, r.Behind = time.Since(opened).Seconds(), time.Since(asked) > quickly
	}
	return r, nil
}

// awaitApplied waits until all members have one leader, and a member has applied what any had at the call.
// A member without storage must also have its vote back.
func (c *cluster) awaitApplied(ctx context.Context, member int, limit time.Duration) error {
	what := "the return of " + idOf(member).String()
	ctx, cancel := within(ctx, what, limit)
	defer cancel()
	var goal uint64
	for first := true; ; first = false {
		replies, err := c.ask(ctx, what, 0, request{Do: doLeader})
		if err != nil {
			return err
		}
		for _, r := range replies {
			if first {
				goal = max(goal, r.Applied)
			}
		}
		if commonLeader(replies) != 0 && replies[member].Applied >= goal && !replies[member].Unready {
			return nil
		}
		if err := wait.For(ctx, lookAgain); err != nil {
			return err
		}
	}
}
