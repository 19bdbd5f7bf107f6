package bench

import (
	"context"
	"errors"
	"path/filepath"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"paxon/internal/tooling/links"
	"paxon/internal/wait"
	"paxon/process"
)

const (
	stallTime = 30 * time.Second // How long anything may take beyond what was asked for.
	lookAgain = 10 * time.Millisecond
	// readTimes is how much longer reading what was broadcast may take than broadcasting it.
	readTimes = 10
)

// cluster is one that is measured once.
type cluster struct {
	run      *run
	setting  Setting   // Without gaps.
	children []*remote // Those with members.
	client   *remote   // The load, if it has a process of its own. Otherwise nil.
	links    *links.Links
	leads    process.ID
	forwards bool        // Under a fault: followers take messages.
	changes  int         // How often a member has taken over, as far as takeovers has asked.
	opened   openRequest // The part that all children have in common.
	// lost has what children had used before they were killed, stopped or cut off.
	lost map[*remote]usage
}

// openCluster starts a cluster whose storage is in dir, and waits for no leader. The caller closes it, also
// after a failure.
func (r *run) openCluster(ctx context.Context, dir string, s Setting) (*cluster, error) {
	c := &cluster{run: r, setting: s, lost: map[*remote]usage{}}
	if err := c.start(dir); err != nil {
		return c, err
	}
	_, err := c.open(ctx, dir, false)
	return c, err
}

// start starts the children.
func (c *cluster) start(dir string) error {
	r := c.run
	for _, nodes := range c.setting.shares() {
		machine := r.machineOf(nodes[0])
		started, err := startRemote(r.program(machine, c.setting.System != ""), machine, nodes)
		if err != nil {
			return err
		}
		c.children = append(c.children, started)
		if started.dir = dir; !machine.isHere() {
			started.dir = filepath.Join(machine.Dir, filepath.Base(filepath.Dir(dir))+"-"+filepath.Base(dir))
		}
	}
	if !r.hasClient() {
		return nil
	}
	var err error
	c.client, err = startRemote(r.program(r.LoadFrom, false), r.LoadFrom, nil)
	return err
}

// restart starts a member again that has ended, with its addresses and its directory.
func (c *cluster) restart(ctx context.Context, member int) error {
	ended := c.children[member]
	r, err := startRemote(c.run.program(ended.machine, c.setting.System != ""), ended.machine, ended.nodes)
	if err != nil {
		return err
	}
	r.dir, c.children[member] = ended.dir, r
	open := c.opened
	open.Nodes, open.Dir, open.Again = r.nodes, r.dir, true
	_, err = askOne(ctx, "a restart", r, request{Do: doOpen, Open: &open})
	return err
}

// shares are the processes of the cluster by the processes of the operating system that they are in.
func (s Setting) shares() [][]process.ID {
	var all []process.ID
	var each [][]process.ID
	for i := range s.Processes {
		all = append(all, idOf(i))
		each = append(each, []process.ID{idOf(i)})
	}
	if s.InProcess {
		return [][]process.ID{all}
	}
	return each
}

// close kills all children, and removes what those on other machines have stored.
func (c *cluster) close(ctx context.Context) error {
	var group errgroup.Group
	for _, r := range append(slices.Clone(c.children), c.client) {
		if r != nil {
			group.Go(func() error {
				r.kill()
				return c.run.clean(ctx, r)
			})
		}
	}
	err := group.Wait()
	if c.links != nil {
		c.links.Close()
	}
	return err
}

// alive are the children with members that were not crashed on purpose, and do not lie.
func (c *cluster) alive() []*remote {
	return slices.DeleteFunc(slices.Clone(c.children), func(r *remote) bool { return r.crashed || r.lies })
}

// ask asks all children with members the same.
func (c *cluster) ask(ctx context.Context, what string, extra time.Duration, asked request) ([]reply, error) {
	return askAll(ctx, what, extra, c.alive(), asked)
}

func askAll(ctx context.Context, what string, extra time.Duration, of []*remote, r request) ([]reply, error) {
	return askEach(ctx, what, extra, of, func(*remote) request { return r })
}

// askEach asks children at once, and waits for their answers. A *StallError names what was awaited if they
// take much longer than extra.
func askEach(
	ctx context.Context, what string, extra time.Duration, all []*remote, asked func(*remote) request,
) ([]reply, error) {
	ctx, cancel := within(ctx, what, extra+stallTime)
	defer cancel()
	replies := make([]reply, len(all))
	group, asking := errgroup.WithContext(ctx)
	for i, r := range all {
		group.Go(func() (err error) {
			replies[i], err = r.ask(asking, asked(r))
			return r.machine.named(err)
		})
	}
	err := group.Wait()
	if err == nil {
		return replies, nil
	}
	for _, r := range all { // The first error may only follow from a death on another host.
		select {
		case <-r.done:
			if !r.machine.isHere() && !errors.Is(err, r.err) {
				err = errors.Join(err, r.machine.named(r.err))
			}
		default:
		}
	}
	if errors.Is(err, context.Cause(ctx)) { // It names the host that has stalled.
		return nil, err
	}
	return nil, cause(ctx, err)
}

func askOne(ctx context.Context, what string, r *remote, asked request) (reply, error) {
	replies, err := askAll(ctx, what, 0, []*remote{r}, asked)
	if err != nil {
		return reply{}, err
	}
	return replies[0], nil
}

// agreed is the leader of all processes, 0 if they do not agree.
func (c *cluster) agreed(ctx context.Context) (process.ID, error) {
	replies, err := c.ask(ctx, "the leader of each process", 0, request{Do: doLeader})
	if err != nil {
		return 0, err
	}
	return commonLeader(replies), nil
}

// commonLeader is the leader in all replies to doLeader, 0 if they differ.
func commonLeader(replies []reply) process.ID {
	leader := replies[0].Leaders[0]
	for _, r := range replies {
		for _, other := range r.Leaders {
			if other != leader {
				return 0
			}
		}
	}
	return leader
}

// steady is how long all processes must have the same leader before a load begins. While they start, the
// first to lead may not stay. A fault finds its leader later, so it does not wait.
const steady = 500 * time.Millisecond

// leader waits until all processes have the same leader, and have had it for a while.
func (c *cluster) leader(ctx context.Context) (process.ID, error) {
	ctx, cancel := within(ctx, "a leader that all processes trust", stallTime)
	defer cancel()
	var leader process.ID
	var since time.Time
	for {
		now, err := c.agreed(ctx)
		if err != nil {
			return 0, err
		}
		if now != leader {
			leader, since = now, time.Now()
		}
		if leader != 0 && (time.Since(since) >= steady || c.setting.Fault != "") {
			return leader, nil
		}
		if err := wait.For(ctx, lookAgain); err != nil {
			return 0, err
		}
	}
}

// within bounds how long a run waits for something.
func within(
	ctx context.Context, what string, d time.Duration,
) (context.Context, context.CancelFunc) {
	return context.WithTimeoutCause(ctx, d, &StallError{what, d})
}

// cause is why ctx ended if it did, as err only follows from that, and otherwise err.
func cause(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	return err
}
