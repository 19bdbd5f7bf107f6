package walk

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"paxon/process"
)

const (
	// eagerness is the time between two questions of an operator who waits for a process to be ready.
	eagerness = heartbeat / 16
	// absence is long enough for a demotion.
	absence = 4 * suspect
	// overloadTime is longer than a process waits for an answer before it gives up its readiness.
	overloadTime = fullTime
)

// unready returns why a process that runs is not ready, or nil.
func (o *operator) unready(h *host) error {
	if err := h.program.Node().Ready(o.t.Context()); err != nil {
		return fmt.Errorf("%v is not ready: %w", h.id, err)
	}
	return nil
}

// judgeReady judges OW15 for all processes but some that have just served. A client writes at each until it
// gets an answer, or until a balancer would turn away. An auxiliary of a machine has no clients.
func (o *operator) judgeReady(served []process.ID) {
	if served == nil { // Without a quorum the judge has not waited, and a process may become ready yet.
		time.Sleep(2 * suspect)
		o.look()
	}
	for _, h := range o.all() {
		if slices.Contains(served, h.id) || o.Subject != Broadcast && o.variant.Roles.Assists(h.id) {
			continue
		}
		for begun := time.Now(); h.runs() && !h.paused && o.unready(h) == nil; o.look() {
			err := o.write(h, 0)
			if err == nil {
				break
			} else if time.Since(begun) > patience {
				fail(Ready, "%v has been ready for %v, and answers no write: %v", h.id, patience, err)
			}
			time.Sleep(heartbeat)
		}
	}
}

// dueReady returns the processes that must be ready in a cluster that serves. A successor waits for its vote.
func (o *operator) dueReady() []process.ID {
	return o.those(o.everybody(), func(h *host) bool { return h.able() && o.now.Succeeds(h.id) == 0 })
}

// allReady returns why one of some processes is not ready, or nil.
func (o *operator) allReady(ids []process.ID) (err error) {
	for _, id := range ids {
		err = cmp.Or(err, o.unready(o.hosts[id]))
	}
	return err
}

// staysReady judges OW15 during a load without a fault. The load must neither start nor end a process.
func (o *operator) staysReady(load func()) {
	demand(Ready, o.beside(o.dueReady(), heartbeat, o.unready, load), "under load, and without a fault")
}

// overload lets the clients of a process fill the links.
func (o *operator) overload(at *host) {
	o.staysReady(func() {
		o.underLoad(at, window, int(o.Thin.Bytes())/2, func() { time.Sleep(overloadTime) })
	})
}

// cycle judges OW16. It restarts all processes from one on, each as soon as the last one is ready.
func (o *operator) cycle(first process.ID, end Kind, away time.Duration) {
	all, members := o.everybody(), o.now.Members
	i := slices.Index(all, first)
	for _, id := range slices.Concat(all[i:], all[:i]) {
		o.suffer(Step{Do: end, P: id})
		if time.Sleep(away); away > 0 && o.quorum(members, (*host).runs) {
			at := o.hosts[without(members, id)[0]]
			if err := o.write(at, 0); err != nil {
				fail(Paced, "%v answers no write without %v, although all were ready: %v", at.id, id, err)
			}
		}
		o.startAndWait(o.hosts[id])
	}
}

// startAndWait starts a process, and returns as soon as it is ready.
func (o *operator) startAndWait(h *host) {
	o.start(h)
	ready := func() error { return o.unready(h) }
	demand(Paced, persist(patience, eagerness, ready), "%v after its restart", patience)
}
