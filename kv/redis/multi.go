package redis

import (
	"errors"

	"github.com/tidwall/redcon"
)

// transaction has the commands between MULTI and EXEC. Their effects are one change of the engine, which
// happens as a whole or not at all. Unless the engine is a kv.Transactor, all their keys are the same.
type transaction struct {
	calls   []*call
	key     string // The one key, if the engine allows no more.
	keyed   bool   // There is such a key, of a command or of WATCH.
	args    int
	size    int   // Bytes of all arguments.
	cost    int   // The memory of the calls.
	refused error // The answer of EXEC if a command was refused.
	steps   steps
}

// isNow reports whether a command after MULTI runs at once instead of being queued. It prepares EXEC.
func (c *call) isNow() bool {
	if c.command == nil || !c.command.now {
		return false
	}
	if c.command.name != "exec" {
		c.multi.refuse(c.err, errExecAbort)
		c.single = false // It must be answered before the next command is queued.
		return true
	}
	c.transaction, c.multi = c.multi, nil
	t := c.transaction
	t.steps.watched = c.watched
	c.forgetWatches()
	c.cost += t.cost + t.steps.watched.cost()
	c.key, c.single, c.size = t.key, t.keyed, c.size+t.size
	if c.err == nil {
		c.err = t.refused
	}
	return true
}

// queue adds a command to the transaction, or refuses it.
func (c *client) queue(next *call) error {
	t := c.multi
	err := next.err
	t.refuse(err, withHint(errExecAbort, next.hint)) // Some clients show only the answer to EXEC.
	if err == nil {
		err = t.admit(next)
		t.refuse(err, errAborted(err))
	}
	if err != nil {
		if err := c.carryOut(); err != nil {
			return err
		}
		c.begun = len(c.out)
		return c.settle(next, err)
	}
	if t.refused == nil {
		t.calls, t.cost = append(t.calls, next), t.cost+next.cost
	}
	c.in.cost = 0
	if len(c.batch.calls) > 0 {
		c.batch.statuses = append(c.batch.statuses, next.command)
		return nil
	}
	c.begun = len(c.out)
	return c.settle(next, c.status("QUEUED"))
}

// beginsBehind reports whether a command is a MULTI that need not wait for the batch. So the transactions of
// a pipeline are in flight together. The end of a batch would stop the observers of a WATCH too early.
func (c *client) beginsBehind(next *call) bool {
	return next.err == nil && next.command.name == "multi" && c.multi == nil && c.server.transactor != nil &&
		len(c.batch.calls) > 0 && !c.batch.settles && c.watched == nil && !c.tracking.on
}

// answerStatuses answers MULTI and queued commands, unless an earlier write has failed. It returns that
// error, or the first of its own.
func (c *client) answerStatuses(all []*command, failed error) error {
	for _, d := range all {
		if failed != nil {
			break
		}
		one, status := call{client: c, command: d}, "QUEUED"
		if d.name == "multi" {
			status = "OK"
		}
		failed = c.settle(&one, c.status(status))
	}
	return failed
}

// refuse makes EXEC answer with an error if err is not nil. The first refusal counts.
func (t *transaction) refuse(err, answer error) {
	if err != nil && t.refused == nil {
		t.refused, t.calls, t.cost = answer, nil, 0
	}
}

// admit returns an error if a command cannot be in the transaction. The limits for the arguments of one
// command apply to all commands of the transaction together.
func (t *transaction) admit(next *call) error {
	limits := &next.server.config.Limits
	t.args += len(next.args) + 1
	t.size += next.size
	switch {
	case t.args > limits.Arguments:
		return errTooMany(t.args, limits.Arguments)
	case t.size > limits.Request:
		return errRequest(limits.Request)
	case len(next.keys) == 0 && !next.command.local, next.command.outside:
		return errNotInMulti(next.command.name)
	}
	if next.command.name == "select" { // If it failed only at EXEC, the commands behind it would still run.
		if err := checkDatabase(next.args[0]); err != nil {
			next.astray = true
			return err
		}
	}
	if err := next.keeps(); err != nil {
		return err
	}
	if next.server.transactor != nil {
		return nil
	}
	for _, key := range next.keys {
		if !t.keyed {
			t.key, t.keyed = string(key), true
		}
		if string(key) != t.key {
			return errCrossSlot
		}
	}
	return nil
}

func (c *call) begin() error {
	if c.multi != nil {
		return errNested
	}
	c.multi = &transaction{}
	if w := c.watched; w != nil && c.server.transactor == nil {
		c.multi.key, c.multi.keyed = w.keys[0], true
	}
	return c.ok()
}

func (c *call) discard() error {
	if c.multi == nil {
		return errDiscard
	}
	c.multi = nil
	c.forgetWatches()
	return c.ok()
}

// exec carries out the transaction.
func (c *call) exec() error {
	t := c.transaction
	if t == nil {
		return errExec
	}
	answer := func(ran bool) error {
		if !ran {
			c.server.counts.watchFailed.Add(1)
			return c.nullArray()
		}
		c.server.counts.committed.Add(1)
		return c.answers(t.calls)
	}
	if c.steps != nil { // The transaction is part of a run.
		c.steps.addCalls(t.calls)
		c.then = func() error { return answer(true) }
		return nil
	}
	s := &t.steps
	s.reads = s.watched != nil
	if s.reads {
		for _, key := range s.watched.keys {
			s.place(key)
		}
	}
	s.addCalls(t.calls)
	return c.commit(s, func(all []current) ([]edit, any) { return s.apply(all, c) }, answer)
}

// answers appends the answers to all commands of a transaction. Commands without a key run here. The
// transaction has taken effect, so an answer that has no room fails alone.
func (c *call) answers(calls []*call) error {
	c.array(len(calls))
	for _, one := range calls {
		before := len(c.out)
		c.keepRoom()
		switch {
		case len(one.keys) == 0:
			one.err = one.command.run(one)
		case one.err == nil:
			one.err = one.then()
		}
		if errors.Is(one.err, errBusy) {
			one.err = errBusyAfter
		} else if one.err == nil && !c.fits(0) {
			one.err = one.errNoRoom(true)
		}
		if one.err != nil {
			c.out = redcon.AppendError(c.out[:before], one.outcome(one.err).Error())
		}
	}
	c.keepRoom()
	return nil
}
