package redis

import (
	"sync/atomic"
	"time"

	"paxon/internal/budget"
)

// A connection has a little memory of its own, which is enough for a short command. It borrows all further
// memory from two pools of the server (KR9):
//
//   - requests: the arguments of commands, with those that MULTI, WATCH and names keep;
//   - values: the values that commands work on, and their answers.
//
// The wait for a loan is part of the time of its command. Meanwhile the holders that lag are closed.
const (
	ownRequest = 10 << 10
	ownAnswer  = 16 << 10

	// perArgument is the memory that carrying out a command takes for an argument, beside its bytes.
	perArgument = 256
)

// memories are the pools of a server.
type memories struct {
	requests, values pool
	backlogs         *budget.Budget
	// overdraft has the bytes that changes in flight copy beyond their weight. Their functions cannot wait.
	overdraft atomic.Int64
}

func (m *memories) init(l Limits) {
	const least = 1 << 20
	request, value := max(l.Request+l.Arguments*perArgument, least), max(l.Answer, l.Value, least)
	m.requests.init(request/2, 2*request, request)
	m.values.init(value/4, value+value/2, value)
	m.backlogs = budget.New(l.backlog())
}

// borrow makes a loan cover so many bytes. After a refusal the commands that have arrived are not begun.
func (c *client) borrow(l *loan, bytes int) error {
	if l.try(bytes) {
		return nil
	}
	b, began := &c.batch, time.Now()
	left := c.server.config.Timeout*9/10 - b.waited // A change that begins too late would have no outcome.
	if !b.deadline.IsZero() {
		left = b.deadline.Sub(began) + b.blocked
	}
	granted := !c.overdue && l.await(c.base, bytes, left)
	if b.waited += time.Since(began); granted {
		return nil
	}
	c.overdue = true
	c.refuse(refusedMemory, nil, "refused a long command: other clients hold all memory for such commands")
	return errBusy
}

// repay returns the memory that the connection no longer needs.
func (c *client) repay() {
	if c.borrows() {
		c.requests.shrink(c.requestBytes() - ownRequest)
		c.values.shrink(max(c.batch.weight, c.room.work, cap(c.out)) - ownAnswer)
	}
}

// makeRoom ends what is in flight, before the connection waits for memory.
func (c *client) makeRoom() error {
	if err := c.carryOut(); err != nil {
		return err
	}
	if err := c.flush(); err != nil {
		return err
	}
	c.repay()
	return nil
}

// requestBytes returns the memory of the requests that the connection holds.
func (c *client) requestBytes() int {
	a := &c.about
	n := c.in.cost + c.unanswered + cap(c.ahead) + len(a.name) + len(a.library) + len(a.libraryVersion)
	if c.multi != nil {
		n += c.multi.cost
	}
	return n + c.watched.cost()
}

// admits is the reader's room. A short request always has room, so EXEC and DISCARD end a transaction.
func (c *client) admits(coming int) error {
	if c.requests.coming = coming; c.requests.try(c.requestBytes() - ownRequest) {
		return nil
	}
	if c.in.cost <= ownRequest {
		_ = c.carryOut() // The next flush returns its error.
		return nil
	}
	if c.makeRoom() != nil {
		return errBusy // No answer reaches the client.
	}
	return c.keeps()
}

// keeps borrows the memory of all requests. A command calls it before it keeps arguments for later.
func (c *client) keeps() error { return c.borrow(&c.requests, c.requestBytes()-ownRequest) }

// needs borrows the memory that the current command works with, until it is answered.
func (c *client) needs(bytes int) error {
	c.room.work = bytes
	return c.borrow(&c.values, bytes-ownAnswer)
}

// weigh sets the weight of a command: the bytes of the long values that it will have in flight.
func (c *call) weigh() {
	c.weight, c.longest = 0, 0
	switch {
	case c.err != nil:
	case c.transaction != nil:
		for _, one := range c.transaction.calls {
			one.weigh()
			c.weight = min(c.weight+one.weight, c.server.memory.values.most)
		}
	case c.single:
		c.addWeight(c.key)
		if c.command.name == "setrange" {
			offset, _ := parseInt(c.args[1])
			c.weight = max(c.weight, int(min(offset, int64(c.server.config.Limits.Value))))
		}
	default:
		for _, key := range c.keys {
			c.addWeight(string(key))
		}
	}
}

func (c *call) addWeight(key string) {
	if n := c.server.config.Expiry.Bytes(key); n > 0 {
		c.longest = max(c.longest, n)
		c.weight = min(c.weight+n, c.longest*c.server.config.Limits.Pipeline, c.server.memory.values.most)
	}
}

// needsAll is needs for the values at some keys that the command has found by itself.
func (c *call) needsAll(keys []string) error {
	for _, key := range keys {
		c.addWeight(key)
	}
	return c.needs(max(c.room.work, c.weight))
}

// reserve borrows the memory for the weight of a command. It may carry out the batch first. A refusal
// becomes the answer to the command, and the error is one of writing answers.
func (c *client) reserve(next *call) error {
	if c.values.try(c.batch.weight + c.batch.weightOf(next) + len(c.out) - ownAnswer) {
		return nil
	}
	if err := c.makeRoom(); err != nil {
		return err
	}
	if next.err = c.borrow(&c.values, next.weight-ownAnswer); next.err != nil {
		next.weight = 0
	}
	return nil
}

// affords is called by the function of a change before it copies so many bytes. They exceed the weight of the
// command if the value has grown since. The engine calls the function, so it cannot wait for memory. The
// copies of a step are counted by its transaction or run.
func (c *call) affords(bytes int) bool {
	if c.steps != nil {
		return true
	}
	m, more := &c.server.memory, int64(bytes-c.weight)
	if more <= ownAnswer {
		return true
	}
	if m.overdraft.Add(more) > int64(m.values.most) {
		m.overdraft.Add(-more)
		c.server.counts.refused(refusedMemory)
		return false
	}
	c.weight = bytes
	if c.overdraft.Add(more); c.ctx.Err() != nil { // The batch has ended, and will not clear it.
		c.clearOverdraft()
	}
	return true
}

func (c *client) clearOverdraft() {
	if c.overdraft.Load() != 0 {
		c.server.memory.overdraft.Add(-c.overdraft.Swap(0))
	}
}
