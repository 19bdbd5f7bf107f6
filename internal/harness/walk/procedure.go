package walk

import (
	"cmp"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/internal/tooling/bandwidth"
	"paxon/node"
	"paxon/process"
)

const (
	// longestWait is the bound of OW12. It has room for a time-out and an election, and none for a backlog.
	longestWait    = 3 * suspect
	backlogSeconds = 12
	// fullTime is how long clients fill a link at most. A removal needs a few windows of one second each.
	fullTime = 10 * window * time.Second
)

// maintained draws a short walk on thin links, whose steps are mostly procedures.
func (d *drawer) maintained() Setting {
	s := d.setting()
	s.Founders, s.Thin = pick(d, 3, 3, 3, 4, 5), 256*bandwidth.Kbit
	s.Retain = s.Retain && s.Subject != Broadcast
	d.urn, d.left = []Kind{Roll, Roll, Evict, Freeze, Freeze, Leftover, Cycle, Overload, Lead, Stop}, 3
	if d.IntN(2) == 0 {
		d.ahead = []Step{{Do: Learn, P: 7}} // That is no founder, and no auxiliary.
	}
	return s
}

// canFollow is can for the procedures. They begin in a cluster whose processes all serve.
func (o *operator) canFollow(s Step) bool {
	idle := o.those(o.staying(), func(h *host) bool { return !h.proven || !h.able() })
	idle = append(idle, without(o.everybody(), o.dueReady()...)...)
	if !o.steady() || len(idle) > 0 {
		return false
	}
	member := slices.Contains(o.now.Members, s.P)
	switch {
	case s.Do == Cycle:
		return slices.Contains(o.everybody(), s.P)
	case o.Tended:
		return false
	case s.Do == Overload:
		return o.Thin > 0 && slices.Contains(o.staying(), s.P)
	case s.Do == Leftover:
		// A leftover bars a sole founder that has met no peer, since that may have lost its disk.
		alone := len(o.now.Members) == 1 && len(o.hosts[o.now.Members[0]].status.Directories) < 2
		return o.origin == nil && o.hosts[lastID] == nil && !alone
	case o.Thin == 0 || len(o.now.Members) < 3:
		return false
	case s.Do == Roll:
		return member && s.Q != s.P && slices.Contains(o.now.Members, s.Q)
	case s.Do == Freeze:
		return !member && slices.Contains(o.now.Learners, s.P)
	}
	return member
}

// roll restarts the members, and goes on whenever one is ready. Late misses a backlog, and last follows it.
func (o *operator) roll(late, last *host, messages int) {
	others := without(o.now.Members, late.id)
	for _, id := range others {
		o.stop(o.hosts[id])
		o.startAndWait(o.hosts[id])
	}
	at := o.hosts[without(others, last.id)[0]]
	o.stop(late)
	o.burst(at, messages, backlogSeconds)
	o.underLoad(at, 1, 0, func() {
		o.startAndWait(late)
		o.stop(last)
		time.Sleep(glance)
		o.startAndWait(last)
	})
}

// burst writes messages that together fill a link for some seconds.
func (o *operator) burst(at *host, messages, seconds int) {
	size := int(o.Thin.Bytes()) * seconds / messages
	for range messages {
		o.hauled += size
		demand(Moves, o.write(at, size), "%v answers no write that needs %v", at.id, o.passage(size))
		time.Sleep(o.restraint(size))
	}
}

// evict removes or replaces a dead member while clients fill the leader's link. A successor gains only on a
// link with room, so a replacement may outlast the clients.
func (o *operator) evict(dead, successor process.ID) {
	o.crash(o.cluster.Kill, dead)
	o.judge(true)
	leader, _ := o.chiefs()
	at, begun := o.taker(leader), time.Now()
	o.underLoad(at, window, int(o.Thin.Bytes())/(len(o.staying())-2), func() {
		if time.Sleep(glance); successor != 0 {
			o.edit(Step{Do: Replace, P: dead, Q: successor, At: at.id})
		} else if o.edit(Step{Do: Remove, P: dead, At: at.id}); time.Since(begun) > fullTime {
			fail(Unhindered, "the removal of %v has waited until the link was no longer full", dead)
		}
	})
}

// freeze pauses the leader while a non-voter still receives a burst on a thinner line.
func (o *operator) freeze(slow process.ID) {
	id, _ := o.chiefs()
	leader, rate, over := o.taker(id), int64(o.Thin), make(chan struct{})
	o.cluster.Limit(slow, rate, rate/8)
	defer o.cluster.Limit(slow, rate, rate)
	o.burst(leader, 3, 3)
	time.Sleep(suspect) // The last voter gets the burst.
	leader.program.Node().Post(func() { <-over })
	defer close(over)
	o.underLoad(o.hosts[without(o.now.Members, leader.id)[0]], 1, 0, func() { time.Sleep(glance) })
}

// leftover runs a process on its directory of an earlier cluster with the same founders. With cold, the
// present cluster starts beside it.
func (o *operator) leftover(cold bool) {
	earlier, dir := newOperator(o.t, o.Setting), process.ID(lastID).String()
	earlier.found(o.founders, nil)
	defer earlier.close()
	earlier.judge(true)
	earlier.take(Step{Do: Add, P: lastID})
	earlier.close()
	if _, err := vfs.Clone(earlier.cluster.Files(lastID), o.cluster.Files(lastID), dir, dir); err != nil {
		fail(Runs, "the directory of the earlier cluster cannot be copied: %v", err)
	}
	if cold {
		for _, id := range o.staying() {
			o.stop(o.hosts[id])
		}
	}
	h := o.newHost(lastID)
	o.refile(h)
	o.start(h)
	delete(o.hosts, lastID) // Its status says nothing of this cluster.
	defer func() {
		h.release()
		_ = o.cluster.Files(lastID).RemoveAll(dir) // A file system in memory does not fail.
	}()
	for _, id := range o.those(o.staying(), func(h *host) bool { return !h.runs() }) {
		o.start(o.hosts[id])
		time.Sleep(suspect)
	}
	o.judge(true)
	o.underLoad(o.taker(0), 1, 0, func() { time.Sleep(glance) })
}

// underLoad judges OW12 for clients that write at a process during a procedure. Long writes end after
// fullTime, and may also wait for those of all other clients.
func (o *operator) underLoad(at *host, clients, size int, procedure func()) {
	bound, pause, begun := longestWait, heartbeat+o.restraint(clients*size), time.Now()
	if size > 0 {
		bound += o.passage(clients * size)
	}
	var over atomic.Bool
	write := concurrentWrite(at.program)
	await := atOnce(slices.Repeat([]process.ID{at.id}, clients), func(i int, id process.ID) (late error) {
		for !over.Load() && (size == 0 || time.Since(begun) < fullTime) {
			ctx, cancel := o.within(bound)
			if err := o.record(ctx, id, write, size); !errors.Is(err, node.ErrExpired) {
				late = cmp.Or(late, err)
			}
			cancel()
			time.Sleep(pause + time.Duration(i)*linkDelay)
		}
		return late
	})
	defer await() //nolint:errcheck // The procedure may end the walk.
	defer over.Store(true)
	procedure()
	over.Store(true)
	demand(Unhindered, await(), "%v of a healthy quorum answers no write within %v", at.id, bound)
	o.hauled += size * len(o.sent)
	o.noteSent()
}
