package redis

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/tidwall/redcon"

	"paxon/kv"
)

// batch has the commands of a client that are in flight together. They are begun in order, one right
// after the other, and answered in order. A batch has only commands that have arrived already: it never
// waits for more.
type batch struct {
	calls  []*call
	size   int                // Bytes of their arguments.
	keys   map[string]*access // By key, of the commands with one key. It stays empty with a kv.Transactor.
	copies copies
	// observers stop when the batch ends. They are those of the watches that it ends, and those of its WATCH
	// commands. A watch that takes over an observer leaves nil in its place.
	observers [][]*kv.Observer

	// statuses has MULTI and the queued commands that have come since the last call. Their answers must wait
	// for those of the calls. The transaction holds the memory for them.
	statuses []*command
	// settles says that a call changes the connection as it is answered, which a later MULTI must wait for.
	settles bool

	commands     int // Those of the calls. An EXEC counts as those of its transaction.
	cost, weight int // The sums of those of the calls.
	lifetimes    int // How many the calls have begun.

	// All waits of a command share one deadline (KR3).
	waited   time.Duration // For memory, since the last batch.
	deadline time.Time     // Zero until the batch is carried out.
	blocked  time.Duration // How long the client has held up the answers since. The deadline moves by that.
}

// access says how the commands of a batch use one key.
type access struct {
	writes bool                    // At least one may change the key.
	read   func() (current, error) // The read that they share, once one has begun it.
}

// take adds a command to the batch. If the two may not be in flight together, it carries out the batch
// first.
func (c *client) take(q request) error {
	next := c.server.find(c, q)
	c.overdue = c.overdue || q.err == errBusy //nolint:errorlint // The reader wraps none.
	if c.beginsBehind(next) {
		c.multi, c.in.cost = &transaction{}, 0
		c.batch.statuses = append(c.batch.statuses, next.command)
		return nil
	}
	if c.multi != nil && !next.isNow() {
		return c.queue(next)
	}
	c.in.cost = next.cost // That of EXEC has its transaction.
	if next.weigh(); !c.joins(next) {
		if err := c.carryOut(); err != nil {
			return err
		}
	}
	if c.overdue && next.err == nil && !next.command.local {
		next.err = errNotBegun
	}
	if next.weight > 0 && next.err == nil {
		if err := c.reserve(next); err != nil {
			return err
		}
	}
	b := &c.batch
	b.countCopy(next)
	b.cost, b.weight, c.in.cost = b.cost+next.cost, b.weight+next.weight, 0
	b.add(next)
	if !next.shares() || next.asksObserversLate() {
		return c.carryOut()
	}
	if c.server.transactor != nil {
		return nil
	}
	if b.keys[next.key] == nil {
		b.keys[next.key] = &access{}
	}
	next.access = b.keys[next.key]
	next.access.writes = next.access.writes || next.command.write
	return nil
}

// add appends a call, behind the statuses.
func (b *batch) add(next *call) {
	next.statuses, b.statuses = b.statuses, nil
	b.calls, b.size = append(b.calls, next), b.size+next.size
	b.commands += max(len(next.inner()), 1)
	b.settles = b.settles || slices.ContainsFunc(next.inner(), func(one *call) bool {
		return len(one.keys) == 0 || one.command.name == "watch"
	})
}

// inner returns the commands that a call carries out: those of its transaction, or itself.
func (c *call) inner() []*call {
	if c.transaction != nil {
		return c.transaction.calls
	}
	return []*call{c}
}

// joins reports whether a command may be in flight together with the batch, which KR1 decides.
func (c *client) joins(next *call) bool {
	b, l := &c.batch, &c.server.config.Limits
	switch {
	case len(b.calls) == 0:
		return true
	case !next.shares() || b.commands >= l.Pipeline || b.size+next.size > l.Request:
		return false
	case b.copies.bytes+b.copyBytes(next) > l.Answer, next.weight > 0 && b.weight+next.weight > l.Value:
		return false
	default:
		return c.byKey || c.server.transactor != nil || b.keys[next.key] != nil
	}
}

// shares reports whether a command may be in a batch with others.
func (c *call) shares() bool {
	if c.server.transactor == nil {
		return c.single
	}
	return c.multi == nil && (len(c.keys) > 0 || c.transaction != nil)
}

// carryOut carries out the batch, and appends the answers. The error is one of writing answers.
func (c *client) carryOut() error {
	b := &c.batch
	if len(b.calls) == 0 {
		return nil
	}
	defer func() {
		b.stopObservers()
		clear(b.calls)
		clear(b.keys)
		b.copies.next(b.size)
		b.calls, b.size, b.cost, b.weight, c.pending, c.matched = b.calls[:0], 0, 0, 0, nil, 0
		b.waited, b.deadline, b.lifetimes = 0, time.Time{}, 0
		b.statuses, b.settles, b.commands = nil, false, 0
		if c.clearOverdraft(); c.late.failed == nil { // Otherwise leave returns the memory.
			c.repay()
		}
	}()
	now, longest := time.Now(), time.Duration(0)
	c.about.note(b.calls[len(b.calls)-1].command, now)
	for _, one := range b.calls {
		longest = max(longest, one.time())
	}
	b.deadline, b.blocked = now.Add(longest-b.waited), 0
	ctx, cancel := context.WithDeadline(c.base, b.deadline)
	defer cancel()
	c.begun = len(c.out)
	c.beginAll(ctx, now)
	if err := c.answerAll(); err != nil {
		return err
	}
	c.assistExpiry(ctx)
	if b.waited+time.Since(now) > patience { // These answers must not also wait with the next command.
		return c.flush()
	}
	return nil
}

// beginAll begins the commands of the batch. None overtakes a write that has waited in vain (KR1).
func (c *client) beginAll(ctx context.Context, now time.Time) {
	stuck := false
	for _, one := range c.batch.calls {
		one.ctx, one.began = ctx, now
		if one.err == nil && stuck {
			one.err = errNotBegun
		}
		if one.err == nil && one.writes() {
			if one.err = c.server.readOnly(); one.err == nil {
				one.err = c.server.await(ctx)
				stuck = one.err != nil
			}
		}
		if one.err == nil {
			one.err = one.command.run(one)
		}
	}
	c.overdue = c.overdue || stuck
}

// answerAll waits for the commands of the batch, and appends their answers. It goes on after an answer could
// not be written: the engine would drop the other changes of a client that has sent them and left.
func (c *client) answerAll() (failed error) {
	b := &c.batch
	alone := len(b.calls) == 1 && len(b.statuses) == 0 && c.in.in.Buffered() == 0 && c.ahead == nil
	for i, one := range b.calls {
		one.alone, failed = alone, c.answerStatuses(one.statuses, failed)
		if one.err == nil && one.then != nil {
			one.err = one.finish()
		}
		if failed == nil {
			failed = c.settle(one, one.err)
		}
		if c.forget(one); failed == nil && c.tracking.on {
			failed = c.collect()
		}
		if failed != nil {
			c.out, c.begun, c.room = c.out[:0], 0, room{}
		}
		b.calls[i] = nil // Frees the values that the call holds for its answer.
	}
	return c.answerStatuses(b.statuses, failed)
}

// writes reports whether a command, or one of its transaction, may change a key.
func (c *call) writes() bool {
	writes := func(one *call) bool { return one.command.write }
	return writes(c) || slices.ContainsFunc(c.inner(), writes)
}

// readOnly follows Config.ReadOnly. MISCONF is the code of Redis for a server that cannot save.
func (s *Server) readOnly() error {
	if s.config.ReadOnly != nil {
		if err := s.config.ReadOnly(); err != nil {
			return replyError("MISCONF " + err.Error())
		}
	}
	return nil
}

// await follows Config.Await.
func (s *Server) await(ctx context.Context) error {
	if s.config.Await != nil {
		if err := s.config.Await(ctx); err != nil {
			return replyError("ERR not carried out: " + err.Error())
		}
	}
	return nil
}

// finish calls then. The operations that it begins do not lose the time of a slow reader.
func (c *call) finish() error {
	if b := &c.batch; b.blocked > 0 {
		ctx, cancel := context.WithDeadline(c.base, b.deadline.Add(b.blocked))
		defer cancel()
		c.extended = ctx
	}
	return c.then()
}

// time returns how long a command may take.
func (c *call) time() time.Duration {
	config := &c.server.config
	switch {
	case c.command != nil && c.command.time > 0:
		return c.command.time
	case c.command != nil && c.command.lists:
		return listTimes * config.Timeout
	default:
		return time.Duration(1+max(len(c.keys)-1, 0)/config.Limits.Pipeline) * config.Timeout
	}
}

// listTimes is how many time-outs a command may take that goes through all keys.
const listTimes = 5

// settle completes the answer to a command. The answer is what c.out has from c.begun on, or the error
// that was passed. The error that settle returns is one of writing answers.
func (c *client) settle(one *call, err error) error {
	if err == nil && !c.fits(0) {
		err = one.errNoRoom(false)
	}
	c.room = room{}
	if err != nil {
		c.overdue = c.overdue || errors.Is(err, context.DeadlineExceeded)
		err = one.outcome(err)
		c.out = redcon.AppendError(c.out[:c.begun], err.Error())
	}
	c.server.counts.answered(one, err)
	if c.mute.next() {
		c.out = c.out[:c.begun]
	}
	c.begun = len(c.out)
	return c.collect()
}

// collect writes the answers, unless there is room to collect more.
func (c *client) collect() error {
	switch n := len(c.out); {
	case n >= writeAt:
	case n <= ownAt, cap(c.out) >= longBuffer:
		return nil
	case c.values.spare(longBuffer - ownAnswer):
		c.moveOut(longBuffer)
		return nil
	}
	c.repay()
	return c.flush()
}

// The arguments of PAXON.ORDER: which commands of a client keep their order.
const (
	orderConnection = "CONNECTION"
	orderKey        = "KEY"
)
