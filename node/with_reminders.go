package node

import (
	"context"
	"fmt"
	"sync/atomic"

	"paxon/node/link"
	"paxon/omega"
	"paxon/process"
	"paxon/register"
)

// reminders is the attachment that makes greetings tell each peer how far it had delivered durably. If this
// process hears that it had come further than it is now, it stops. Its directory is a copy that was made
// while the process ran. Such a copy has all starts, so that they do not show it.
type reminders struct {
	inert
	node      *Node
	otherwise string // What to do without the right directory.
	// durable has for each process below which instance it has delivered everything durably, by its
	// heartbeats. The event loop writes it, and greetings read it.
	durable [MaxID + 1]atomic.Uint64
}

func (r *reminders) heard(from process.ID, p omega.Progress) {
	if p.Stable > r.durable[from].Load() {
		r.durable[from].Store(p.Stable)
	}
}

// backError is why a process stops: it has told a peer that more was durable than its directory holds.
type backError struct {
	process, peer process.ID
	told, holds   register.Instance
	do            string // What to do.
}

func (e *backError) Error() string {
	return fmt.Sprintf("node: %v has come with an older copy of its directory, or its disk has lost durable "+
		"data: it has told %v that it had everything below instance %d, and has everything below %d: a "+
		"process must not forget what it has promised: %s", e.process, e.peer, e.told, e.holds, e.do)
}

func (r *reminders) links(c *link.Config) {
	n, introduce, judge := r.node, c.Introduce, c.Judge
	c.Introduce = func(to process.ID) link.Introduction {
		i := introduce(to)
		i.Stable = r.durable[to].Load()
		return i
	}
	c.Judge = func(p process.ID, i link.Introduction) error {
		if err := judge(p, i); err != nil || i.Stable == 0 {
			return err
		}
		ctx, cancel := context.WithTimeout(n.stopped, startTime)
		defer cancel()
		holds, err := ask(ctx, n.running, func() uint64 { return n.loop.parts.TOB().Progress().Stable })
		if err != nil {
			return fmt.Errorf("node: %v still reads its log, or is busy: try again: %w", n.id, err)
		}
		if holds >= i.Stable {
			return nil
		}
		err = &backError{
			process: n.id, peer: p, told: register.Instance(i.Stable), holds: register.Instance(holds),
			do: restore(r.otherwise),
		}
		n.accused(p, err)
		return err
	}
}
