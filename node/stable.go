package node

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"paxon/node/link"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
)

// startTime is how long a greeting waits for the event loop, which begins once the log is read. After that
// the peer tries again.
const startTime = 4 * time.Second

// stable has for each process below which instance it has delivered everything durably, by its heartbeats.
// The event loop writes it, and any goroutine may read it.
type stable [MaxID + 1]atomic.Uint64

// heard notes what a heartbeat says.
func (s *stable) heard(from process.ID, below uint64) {
	if below > s[from].Load() {
		s[from].Store(below)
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

// remind makes greetings tell each peer how far it had delivered durably. If this process hears that it had
// come further than it is now, it stops. Its directory is a copy that was made while the process ran. Such a
// copy has all starts, so that they do not show it. Otherwise is what to do without the right directory.
func (n *Node) remind(c *link.Config, roles *seasons.Roles, otherwise string) {
	introduce, judge := c.Introduce, c.Judge
	c.Introduce = func(to process.ID) link.Introduction {
		i := introduce(to)
		if !roles.Assists(to) { // An auxiliary does not store the floor that it reports.
			i.Stable = n.loop.stable[to].Load()
		}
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
			do: restore(otherwise),
		}
		n.accused(p, err)
		return err
	}
}
