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
	calls []*call
	size  int                // Bytes of their arguments.
	keys  map[string]*access // By key, of the commands with one key. It stays empty with a kv.Transactor.
	// observers stop when the batch ends. They are those of the watches that it ends, and those of its WATCH
	// commands. A watch that takes over an observer leaves nil in its place.
	observers [][]*kv.Observer

	// statuses has MULTI and the queued commands that have come since the last call. Their answers must wait
	// for those of the calls. The transaction holds the memory for them.
	statuses []*command
	// settles says that a call changes the connection as it is answered, which a later MULTI must wait for.
	settles bool

	// These are sums over the calls. An EXEC counts as the commands of its transaction.
	commands, arguments, weight int
	copied                      int  // See copyBytes.
	repeated                    int  // The part of size that is for keys which were in uses already.
	lifetimes                   int  // How many the calls have begun.
	wide                        bool // A call may make a value of any length.

	// uses has the keys whose values the calls copy, or that are long. For each it counts the commands from
	// the first copy on.
	uses  map[string]int
	runs  bool // The calls are carried out as runs: see run.go.
	mixed bool // One of them cannot be in a run.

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
	next.shared = next.shares()
	c.unanswered, c.in.cost = c.unanswered+next.cost, 0 // The cost of EXEC has its transaction.
	return c.join(next)
}

// join is take for a command that is not queued.
func (c *client) join(next *call) error {
	pending := next.steps == nil // Otherwise a run has carried it out, and only its answer is left.
	if next.weight = 0; pending {
		next.weigh()
	}
	if !c.joins(next) {
		if err := c.carryOut(); err != nil {
			return err
		}
	}
	if c.overdue && pending && next.err == nil && !next.command.local {
		next.err = errNotBegun
	}
	if next.weight > 0 && next.err == nil {
		if err := c.reserve(next); err != nil {
			return err
		}
	}
	b := &c.batch
	b.add(next)
	if !next.shared || next.asksObserversLate() {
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
	b.runs = b.runs || b.runsWith(next)
	b.mixed = b.mixed || !next.fitsRun()
	b.copied += b.copyBytes(next)
	next.weight = b.weightOf(next)
	next.statuses, b.statuses = b.statuses, nil
	b.calls, b.size, b.weight = append(b.calls, next), b.size+next.size, b.weight+next.weight
	b.commands += max(len(next.inner()), 1)
	b.arguments += next.arguments()
	for _, one := range next.inner() {
		copying, wide := one.copying()
		b.wide = b.wide || wide
		b.settles = b.settles || len(one.keys) == 0 || one.command.name == "watch"
		if _, held := b.uses[one.key]; held && one.single {
			b.repeated += one.size
		}
		switch {
		case !one.single:
		case copying, b.uses[one.key] > 0:
			b.uses[one.key]++
		case one.weight > 0:
			b.uses[one.key] = 0
		}
	}
}

// arguments returns how many a command has, with its name and those of its transaction.
func (c *call) arguments() int {
	if c.transaction != nil {
		return 1 + c.transaction.args
	}
	return 1 + len(c.args)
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
	heaviest := l.Value
	if next.err == nil && next.command.reach != wholeValue { // The batch may yet become one of runs.
		heaviest = l.runBytes()
	}
	switch {
	case len(b.calls) == 0:
		return true
	case !next.shared || b.size+next.size > l.Request:
		return false
	case !c.byKey && c.server.transactor == nil && b.keys[next.key] == nil:
		return false
	case b.runsWith(next):
		return b.hasRoomInRun(next)
	case b.runs, b.commands >= l.Pipeline, b.copied+b.copyBytes(next) > l.Answer:
		return false
	default:
		return next.weight == 0 || b.weight+next.weight <= heaviest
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
	now, longest, cost := time.Now(), time.Duration(0), 0
	c.about.note(b.calls[len(b.calls)-1].command, now)
	for _, one := range b.calls {
		longest, cost = max(longest, one.time()), cost+one.cost
	}
	b.deadline, b.blocked = now.Add(longest-b.waited), 0
	ctx, cancel := context.WithDeadline(c.base, b.deadline)
	c.begun = len(c.out)
	c.beginAll(ctx, now)
	if b.runs && !c.carryOutRuns(ctx) {
		cancel()
		return c.carryOutAgain(time.Since(now))
	}
	defer c.endBatch(cost)
	defer cancel()
	if err := c.answerAll(); err != nil {
		return err
	}
	c.assistExpiry(ctx)
	took := time.Since(now)
	c.planRun(took)
	if b.waited+took > patience { // These answers must not also wait with the next command.
		return c.flush()
	}
	return nil
}

// endBatch empties the batch, and returns its memory. The commands that it has answered had the given cost.
func (c *client) endBatch(cost int) {
	b := &c.batch
	b.stopObservers()
	clear(b.keys)
	clear(b.uses)
	*b = batch{calls: b.calls[:0], keys: b.keys, uses: b.uses}
	if cap(b.calls) > 2*c.server.config.Limits.Pipeline { // An idle connection keeps nothing of a run.
		b.calls, b.keys, b.uses = nil, map[string]*access{}, map[string]int{}
	}
	c.unanswered, c.pending, c.matched = c.unanswered-cost, nil, 0
	if c.clearOverdraft(); c.late.failed == nil { // Otherwise leave returns the memory.
		c.repay()
	}
}

// beginAll begins the commands of the batch, except those of runs. None overtakes a write that has waited in
// vain (KR1).
func (c *client) beginAll(ctx context.Context, now time.Time) {
	stuck, ready := false, false
	for _, one := range c.batch.calls {
		if one.steps != nil { // Its run has been carried out, beside another that was refused.
			continue
		}
		one.ctx, one.began = ctx, now
		if one.err == nil && stuck {
			one.err = errNotBegun
		}
		if one.err == nil && !ready && one.writes() {
			stuck, one.err = c.server.mayWrite(ctx)
			ready = one.err == nil
		}
		if one.err == nil && !one.inRun() {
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

// mayWrite follows Config.ReadOnly and Config.Await. MISCONF is the code of Redis for a server that cannot
// save. Stuck says that the wait has been in vain.
func (s *Server) mayWrite(ctx context.Context) (stuck bool, _ error) {
	if s.config.ReadOnly != nil {
		if err := s.config.ReadOnly(); err != nil {
			return false, replyError("MISCONF " + err.Error())
		}
	}
	if s.config.Await != nil {
		if err := s.config.Await(ctx); err != nil {
			return true, replyError("ERR not carried out: " + err.Error())
		}
	}
	return false, nil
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
