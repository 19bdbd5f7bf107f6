package bench

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"paxon/internal/wait"
	"paxon/process"
)

// The rhythm of Limp and PauseAll.
const (
	stutterPeriod = 100 * time.Millisecond
	limpStopped   = 90 * time.Millisecond
	pauseStopped  = 50 * time.Millisecond
)

// passFault waits for the measured time, with the fault of the setting in its middle. The load goes on for at
// least aftermath after the fault.
func (c *cluster) passFault(ctx context.Context, duration, aftermath time.Duration) (o *Outage, err error) {
	o = &Outage{}
	window := c.setting.Fault.window(duration)
	earlier, err := c.takeovers(ctx)
	if err != nil {
		return nil, err
	}
	if err := wait.For(ctx, window); err != nil {
		return nil, err
	}
	if o.Leader, o.Client, err = c.aim(ctx); err != nil {
		return nil, err
	}
	before, err := c.takeovers(ctx)
	if err != nil {
		return nil, err
	}
	if slices.Contains([]Fault{Terminate, KillNow, Freeze}, c.setting.Fault) {
		if err := c.keepCosts(ctx, c.children[memberOf(o.Leader)]); err != nil {
			return nil, err
		}
	}
	if o.Before, err = c.cut(ctx, false); err != nil {
		return nil, err
	}
	struck := time.Now()
	if err := c.strike(ctx, o, window); err != nil {
		return nil, err
	}
	if o.After, err = c.cut(ctx, true); err != nil {
		return nil, err
	}
	after, err := c.takeovers(ctx)
	if err != nil {
		return nil, err
	}
	o.At, o.Before.Changes, o.After.Changes = o.Before.Seconds, before-earlier, after-before
	return o, wait.For(ctx, aftermath-time.Since(struck))
}

// aim returns the leader, and the member that has the client. If a system forwards messages, the two differ:
// the client leaves a member that has taken over.
func (c *cluster) aim(ctx context.Context) (leader, home process.ID, err error) {
	ctx, cancel := within(ctx, "a leader that all processes trust", stallTime)
	defer cancel()
	err = Until(ctx, "a leader", func() (bool, error) {
		if leader, err = c.agreed(ctx); err != nil || leader == 0 {
			return false, err
		}
		r, err := askOne(ctx, "the place of the client", c.client, request{Do: doLeader})
		if err != nil {
			return false, err
		}
		if home = r.Leaders[0]; home != leader || !c.forwards {
			return true, nil
		}
		_, err = askOne(ctx, "a move of the client", c.client, request{Do: doLeave})
		return false, err
	})
	return leader, home, cause(ctx, err)
}

// home is the member at which the client begins. If the system forwards messages, it is the last follower,
// which Ω ranks last.
func (c *cluster) home() process.ID {
	last := idOf(c.setting.Processes - 1)
	switch {
	case !c.forwards:
		return c.leads
	case last == c.leads:
		return last - 1
	}
	return last
}

// cut ends a window of the client, and begins the next one. With answered, it waits for an answer first.
func (c *cluster) cut(ctx context.Context, answered bool) (Window, error) {
	r, err := askOne(ctx, "an answer", c.client, request{Do: doCut, Answered: answered})
	if err != nil {
		return Window{}, err
	}
	return *r.Window, nil
}

// takeovers returns how often a member has taken over until now. A member that is gone counts with what it
// said last.
func (c *cluster) takeovers(ctx context.Context) (int, error) {
	asked := c.alive()
	replies, err := c.ask(ctx, "the changes of leader", 0, request{Do: doLeader})
	for i, r := range replies {
		c.changes += r.Takeovers - asked[i].takeovers
		asked[i].takeovers = r.Takeovers
	}
	return c.changes, err
}

// strike causes the fault of the setting, and returns when the window has passed.
func (c *cluster) strike(ctx context.Context, o *Outage, window time.Duration) (err error) {
	leader := c.children[memberOf(o.Leader)]
	switch c.setting.Fault {
	case NoFault:
		return wait.For(ctx, window)
	case Limp:
		return stutter(ctx, []*remote{leader}, limpStopped, window)
	case PauseAll:
		return stutter(ctx, c.children, pauseStopped, window)
	case Roll:
		return c.roll(ctx, o, window)
	case CrashLoop:
		for begun := time.Now(); err == nil && time.Since(begun) < window; {
			err = cmp.Or(c.crashFor(ctx, 0, o.Leader), wait.For(ctx, stutterPeriod))
		}
		return err
	case LostMajority:
		lost := []process.ID{o.Leader}
		for id := idOf(0); len(lost) <= len(c.children)/2; id++ {
			if id != o.Leader && id != o.Client {
				lost = append(lost, id)
			}
		}
		return c.crashFor(ctx, window, lost...)
	case Terminate:
		passed, cancel := context.WithTimeout(ctx, window)
		defer cancel()
		if err = leader.terminate(ctx); err == nil {
			<-passed.Done()
		}
		return cause(ctx, err)
	case KillNow:
		err = leader.cmd.Process.Kill()
	case Freeze:
		err = suspend(leader.cmd, true)
	case Drop:
		c.links.Isolate(memberOf(leader.nodes[0]), true)
	}
	leader.crashed = true
	return cmp.Or(err, wait.For(ctx, window))
}

// crashFor kills members, and starts them again after a while.
func (c *cluster) crashFor(ctx context.Context, down time.Duration, members ...process.ID) error {
	_, err := c.takeovers(ctx)
	for _, id := range members {
		if err := c.keepCosts(ctx, c.children[memberOf(id)]); err != nil {
			return err
		}
	}
	for _, id := range members {
		c.children[memberOf(id)].crash()
	}
	if err = cmp.Or(err, wait.For(ctx, down)); err != nil {
		return err
	}
	var together errgroup.Group // A driver may open only once it reaches all members.
	for _, id := range members {
		together.Go(func() error { return c.restart(ctx, memberOf(id)) })
	}
	return together.Wait()
}

// stutter stops some children for the first part of each period, until the window has passed.
func stutter(ctx context.Context, children []*remote, stopped, window time.Duration) error {
	hold := func(suspended bool, d time.Duration) (err error) {
		for _, r := range children {
			err = errors.Join(err, suspend(r.cmd, suspended))
		}
		return cmp.Or(err, wait.For(ctx, d))
	}
	for begun := time.Now(); time.Since(begun) < window; {
		if err := errors.Join(hold(true, stopped), hold(false, stutterPeriod-stopped)); err != nil {
			return err
		}
	}
	return nil
}

// startBusy starts the programs of Config.Busy. The caller calls stop, also after a failure.
func (r *run) startBusy(ctx context.Context) (stop func(), err error) {
	var busy []*remote
	stop = func() {
		for _, b := range busy {
			b.kill()
		}
	}
	for range r.Busy {
		b, err := startRemote(r.Program, Machine{}, nil)
		if err != nil {
			return stop, err
		}
		busy = append(busy, b)
	}
	_, err = askAll(ctx, "a busy program", 0, busy, request{Do: doSpin})
	return stop, err
}
