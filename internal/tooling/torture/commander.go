package torture

import (
	"context"
	"sync"
	"time"

	"paxon/history/journals"
	"paxon/internal/journal"
)

// Behaviour of the commanders.
const (
	oneInRepeated = 4  // One answer in so many is asked for again.
	oneInLast     = 20 // One command in so many is the last of its session.
)

// commander is one client of a state machine. It reads after each command, at any process. Those with an odd
// number use sessions.
type commander struct {
	chooser
	replicas *replicas
	ticket   string  // Empty without a session.
	last     request // The last command of a session.
}

func (c *commander) run(ctx context.Context) (err error) {
	for err == nil && wait(ctx, within(c.random, 0, longestThink)) {
		switch {
		case c.number%2 == 0:
			_, err = c.once(request{kind: journals.Do, value: c.value()})
		case c.ticket != "" && c.ticket == c.last.ticket:
			err = c.retry(ctx, c.last) // An era has ended before its answer, and the ticket is for it alone.
		case c.ticket == "" || c.random.IntN(oneInLast) == 0:
			c.ticket, err = c.once(request{kind: journal.Session})
		default:
			c.last = request{journals.Do, c.value(), c.ticket}
			err = c.retry(ctx, c.last)
		}
		if err == nil {
			_, err = c.once(request{kind: journals.Read})
		}
	}
	return err
}

// patience is mostly short. Otherwise all clients would soon wait at a process that is cut off, and the
// others would not leave it behind.
func (c *commander) patience() time.Duration {
	if c.random.IntN(shortestCall) == 0 {
		return c.round.Patience
	}
	return c.chooser.patience() / (shortestCall / 2)
}

// call makes one call in a lane of this client.
func (c *commander) call(s *session, lane int, q request, timeout time.Duration) (journal.Reply, error) {
	reply, err := c.replicas.call(s, &c.lanes[lane], q, timeout)
	if reply.Outcome == journals.Unknown {
		c.round.abandon(q.value)
	}
	return reply, err
}

// once makes one call at any process, and returns the ticket of its reply.
func (c *commander) once(q request) (ticket string, err error) {
	s := c.session()
	if s == nil {
		return "", nil
	}
	defer s.leave()
	reply, err := c.call(s, 0, q, c.patience())
	return reply.Ticket, err
}

// retry sends a command of the session to one process after the other, until the ticket is used up or ctx
// ends.
func (c *commander) retry(ctx context.Context, q request) error {
	var next sync.Once
	for {
		timeout := c.patience()
		ended, err := c.hedge(func(s *session, lane int, _ time.Duration) (bool, error) {
			reply, err := c.call(s, lane, q, timeout)
			if reply.Ticket != q.ticket {
				next.Do(func() { c.ticket = reply.Ticket })
			}
			return reply.Ticket != q.ticket, err
		})
		if err != nil || ended && c.random.IntN(oneInRepeated) > 0 ||
			!wait(ctx, within(c.random, 0, longestThink)) {
			return err
		}
	}
}
