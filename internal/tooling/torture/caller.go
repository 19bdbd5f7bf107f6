package torture

import (
	"context"
	"errors"
	"time"

	"paxon/client"
	"paxon/history"
	waiting "paxon/internal/wait"
	"paxon/tob"
)

// Behaviour of the callers.
const (
	longestThink = 30 * time.Millisecond // Between one call and the next.
	shortestCall = 20                    // The longest patience with a call is so many times the shortest.
	longestRead  = time.Second
	tries        = 4 // For each message of a named client.
	smallPayload = 200
	largePayload = 64 << 10
	oneInHedged  = 4  // One message in so many is sent to two processes at a time.
	oneInLarge   = 25 // One message in so many is large.
	betweenLooks = 10 * time.Millisecond
	noneRuns     = 50 * time.Millisecond
)

// caller is one client: plain, or named.
type caller struct {
	chooser
	named    bool
	name     tob.Client // Zero if there is none.
	sequence uint64     // Of the last message of that client.
}

func newCaller(r *round, number int) *caller {
	return &caller{chooser: newChooser(r, number, r.correct()), named: number%2 == 1}
}

// run broadcasts until ctx ends, and waits for the last call.
func (c *caller) run(ctx context.Context) error {
	for ctx.Err() == nil {
		var err error
		if c.named {
			err = c.broadcastNamed(ctx)
		} else {
			err = c.broadcastPlain(ctx)
		}
		if err != nil {
			return err
		}
		wait(ctx, within(c.random, 0, longestThink))
	}
	return nil
}

func (c *caller) broadcastPlain(ctx context.Context) error {
	s := c.session()
	if s == nil {
		wait(ctx, noneRuns)
		return nil
	}
	defer s.leave()
	_, err := c.try(s, 0, c.value(), false, c.patience())
	return err
}

// broadcastNamed broadcasts the next message of the named client, at one process after the other until one
// answers.
func (c *caller) broadcastNamed(ctx context.Context) error {
	if c.name == (tob.Client{}) && !c.rename(ctx) {
		wait(ctx, noneRuns)
		return nil
	}
	value := c.value()
	for range tries {
		answered, err := c.hedge(func(s *session, lane int, timeout time.Duration) (bool, error) {
			return c.try(s, lane, value, true, timeout)
		})
		if err != nil {
			return err
		}
		if answered {
			c.sequence++
			return nil
		}
		if !wait(ctx, within(c.random, 0, longestThink)) {
			break
		}
	}
	c.name = tob.Client{} // The next sequence number is not known.
	return nil
}

// rename asks a process for a new client.
func (c *caller) rename(ctx context.Context) bool {
	s := c.session()
	if s == nil {
		return false
	}
	defer s.leave()
	ctx, cancel := context.WithTimeout(ctx, longestRead)
	defer cancel()
	stop := context.AfterFunc(s.ctx, cancel)
	defer stop()
	name, err := s.client.NewClient(ctx)
	if err != nil {
		return false
	}
	if c.name, c.sequence = name, 0; c.round.Keys != nil {
		c.name = c.round.Keys.Adopt(name)
	}
	return true
}

// try makes one call in a session and records it in a lane. The error is not nil if no fault explains it.
func (c *caller) try(s *session, lane int, value string, named bool, timeout time.Duration) (bool, error) {
	ctx, cancel := context.WithTimeout(s.ctx, timeout)
	defer cancel()
	o := history.Operation{
		Kind: history.Broadcast, Client: c.lanes[lane], Process: s.process, Start: s.start, Value: value,
		Call: c.round.recorder.now(),
	}
	var err error
	switch m := (tob.Broadcast{Client: c.name, Sequence: c.sequence + 1, Payload: payloadOf(value)}); {
	case !named:
		o.At, err = s.client.Broadcast(ctx, m.Payload)
	case c.round.Keys == nil:
		o.At, err = s.client.BroadcastAs(ctx, m)
	default:
		o.At, err = s.client.BroadcastSigned(ctx, m, c.round.Keys.Sign(m))
	}
	o.Return = c.round.recorder.now()
	noEffect := !named && err != nil && !client.MayBeDelivered(err)
	if o.Unknown, err = unknown(err); err != nil {
		return false, err
	}
	if noEffect { // The history lacks the call, so a read that shows its message is a violation.
		return false, nil
	}
	if o.Unknown {
		o.At, c.lanes[lane] = tob.Position{}, c.round.recorder.lane()
		c.round.abandon(value)
	}
	c.round.recorder.add(o)
	return !o.Unknown, nil
}

// unknown reports whether the error of a broadcast leaves its outcome open. It returns an error that no
// fault explains.
func unknown(err error) (bool, error) {
	if err == nil {
		return false, nil
	}
	refused, ok := errors.AsType[*client.RefusedError](err)
	switch {
	case ok && refused.Status == tob.Forgotten.String():
		return false, nil // It is delivered, at a position that is not known any more.
	case ok && refused.Status == tob.Expired.String(), client.Retryable(err):
		return true, nil
	}
	return true, err
}

// wait waits for a time. It returns false if ctx ends before that.
func wait(ctx context.Context, d time.Duration) bool { return waiting.For(ctx, d) == nil }
