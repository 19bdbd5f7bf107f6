package walk

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"paxon/caspaxos"
	"paxon/process"
)

func quorate(c caspaxos.Configuration, ids []process.ID) bool {
	return c.Prepare.Enough(ids) && c.Accept.Enough(ids)
}

// around returns the able processes that one reaches, and the newest configuration that they know.
func (o registerRules) around(p *host) (reached []process.ID, newest caspaxos.Configuration) {
	reached = o.where(func(q *host) bool { return q.able() && !o.cuts[[2]process.ID{p.id, q.id}] })
	for _, id := range reached {
		if c := o.host(id).known; c.Epoch > newest.Epoch {
			newest = c
		}
	}
	return reached, newest
}

// owes reports whether a process must serve: it proposes, and reaches a quorum.
func (o registerRules) owes(p *host) bool {
	reached, c := o.around(p)
	return p.able() && slices.Contains(c.Proposers, p.id) && quorate(c, reached)
}

// calm reports whether the cluster is judged, and has neither a fault nor a change.
func (o registerRules) calm() bool {
	unable := func(id process.ID) bool { return !o.host(id).able() }
	return o.steady() && len(o.cuts) == 0 && !o.throttled && !slices.ContainsFunc(o.newest.Members(), unable)
}

func (o registerRules) serving() []process.ID { return o.where(o.owes) }

// eventually waits until a check passes. Thin links and slow disks get the time for a change of members
// besides.
func (o registerRules) eventually(p Property, pause time.Duration, check func() error) {
	wait := patience/2 + o.Thin.Time(4*o.scanBytes()) + o.rewriteTime()
	err := persist(wait, pause, func() error {
		o.look()
		return check()
	})
	demand(p, err, "after %v", wait.Round(time.Second))
}

// rewriteTime is how long a slow disk needs to rewrite the keys of all bursts, as a change of members does.
func (o registerRules) rewriteTime() time.Duration {
	if !o.throttled {
		return 0
	}
	const copies = 2 // The promise stores the value, and so does the vote.
	return diskTime(copies * o.bursts * burstBytes)
}

func (o registerRules) judge(bool) {
	o.eventually(Ends, heartbeat, o.unfinished)
	for _, p := range o.all() {
		o.eventually(Serves, heartbeat, func() error { return o.probeAt(p) })
		o.eventually(Ready, heartbeat, func() error {
			switch {
			case o.owes(p):
				return o.unready(p)
			case p.runs() && !p.paused && o.unready(p) == nil && o.append(p) != nil:
				return fmt.Errorf("%v is ready, and answers no write", p.id)
			}
			return nil
		})
	}
	demand(Continues, o.numbers.look(), "a restored cluster")
	o.served = true
	if o.steady() && !slices.Equal(o.newest.Acceptors(), o.goal) {
		fail(AsAsked, "the acceptors are %v: expected %v", o.newest.Acceptors(), o.goal)
	}
}

func (o registerRules) unready(p *host) error {
	ctx, cancel := o.within(commandTime)
	defer cancel()
	if err := p.acceptor().Ready(ctx); err != nil {
		return fmt.Errorf("%v is not ready: %w", p.id, err)
	}
	return nil
}

// unfinished returns an error while a change of members goes on that has all the processes that it needs.
// A cut may part the driver from a newcomer, so nothing is due then.
func (o registerRules) unfinished() error {
	able, c := o.around(&host{})
	awaited := func(id process.ID) bool {
		return !o.host(id).able() && !slices.Contains(c.Prepare.Members(), id)
	}
	if len(c.Target) == 0 || len(o.cuts) > 0 || slices.ContainsFunc(c.Target, awaited) || !quorate(c, able) ||
		!c.FormerPrepare.Blocks(able) || !c.FormerAccept.Blocks(able) || len(o.serving()) == 0 {
		return nil
	}
	o.repeat()
	return fmt.Errorf("%v have not become the members", c.Target)
}

func (o registerRules) probe() (all error) {
	for _, p := range o.all() {
		all = errors.Join(all, o.probeAt(p))
	}
	return all
}

// probeAt writes and reads at a process if it owes service, and judges OW1.
func (o registerRules) probeAt(p *host) error {
	if !o.owes(p) {
		return nil
	}
	if err := o.append(p); err != nil {
		return err
	}
	list, err := o.read(p)
	if err != nil {
		return err
	}
	o.compare(p.id.String(), list)
	key := o.newValue()
	if old := fmt.Sprint("v", o.names/2); o.cold[old] != "" {
		return o.put(p, old, "")
	}
	return o.put(p, key, key)
}

func (o registerRules) backUp(p *host) { o.takeBackup(p, patience+o.Thin.Time(4*o.scanBytes())) }

// scanBytes is what a rewrite of all keys sends: each value comes from each other acceptor, and goes there.
func (o registerRules) scanBytes() (bytes int) {
	for _, value := range o.cold {
		bytes += 2 * len(value) * max(len(o.newest.Acceptors())-1, 1)
	}
	return bytes
}

func (o registerRules) sentBytes() (bytes int) {
	for _, p := range o.all() {
		up, _ := o.cluster.Carried(p.id)
		bytes += int(up)
	}
	return bytes
}

// heal also judges all keys.
func (o registerRules) heal() {
	o.mend()
	o.limit(0)
	o.sufferAll(Start, o.where(func(p *host) bool { return p.keeps() && !p.runs() }))
	o.judge(true)
	serving := o.serving()
	if len(serving) == 0 || !o.steady() {
		fail(Serves, "all processes with a directory run, and they are no quorum")
	}
	o.backUp(o.host(serving[len(serving)-1]))
}
