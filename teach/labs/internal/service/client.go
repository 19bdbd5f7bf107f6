package service

import (
	"fmt"

	"paxon/process"
	"paxon/teach/labs/kit"
)

// client is kit.ClientHost, and the user who makes the client's calls.
type client struct {
	run        *run
	id         process.ID
	part       kit.Client
	last, open *call
	made, left int // Count calls. An open one is in both.
}

// Self is of kit.ClientHost.
func (c *client) Self() process.ID { return c.id }

// Send is of kit.ClientHost.
func (c *client) Send(to process.ID, m any) {
	r := c.run
	if to < 1 || to > kit.Servers {
		r.refuse("The IDs of the servers begin at 1. A field that was never set is 0.",
			"a Send to the ID %d. The servers are 1 to %d.", uint32(to), kit.Servers)
	}
	r.carry(c.id, to, m, lostRequests, func(m any) {
		s := r.servers[to-1]
		s.part.OnRequest(c.id, m)
		r.mayLag()
		s.mayFail()
	})
}

// Done is of kit.ClientHost.
func (c *client) Done(result string) {
	r, ended := c.run, c.open
	if ended == nil {
		return
	}
	c.open = nil
	c.left--
	if c.left == 0 {
		r.busy--
	}
	r.note(event{kind: acts, at: c.id, cause: ended, text: "RETURNS", value: result})
	if f := r.history.end(ended, result, r.now()); f != nil {
		f.calls = append(f.calls, r.cause) // The reply may belong to another call.
		r.fail(f)
	}
	switch {
	case r.stage < clientsAtOnce:
		r.world.At(timeout/4, r.takeTurns)
	case c.left > 0:
		r.world.At(r.anyScale(2*timeout, 8), c.call)
	}
}

// takeTurns lets the next client call, once all servers have applied the last call.
func (r *run) takeTurns() {
	r.mayRestartAll()
	next := r.clients[len(r.history.calls)%len(r.clients)]
	r.world.At(timeout/10, next.call)
}

func (c *client) call() {
	r := c.run
	if r.measured {
		r.notePeaks()
	}
	const afterEcho = 20 // Calls, which can see what the echo has done.
	if r.echo != nil && len(r.history.calls) == r.allCalls()-afterEcho {
		r.echo()
	}
	c.made++
	opened := r.history.begin(c.id, c.drawOp(), r.now())
	c.last, c.open = opened, opened
	r.world.At(timeout, func() { c.timeOut(opened) })
	r.note(event{kind: acts, at: c.id, cause: opened, text: "CALLS", value: opened.op})
	r.handle(c.id, opened, func() { c.part.Do(opened.op) })
}

func (c *client) timeOut(of *call) {
	r := c.run
	switch {
	case c.open != of:
	case r.now() > max(r.heals+settles, of.since)+patience:
		r.fail(r.stuckFlaw(of))
	default:
		r.note(event{kind: timesOut, at: c.id, cause: of, text: "times out"})
		r.handle(c.id, of, c.part.OnTimeout)
		r.world.At(timeout, func() { c.timeOut(of) })
	}
}

// drawOp chooses the next call. An Append adds a piece such as "b3;", for the third call of the second
// client. Before the stage of fresh reads, a Get comes only when all servers are up to date.
func (c *client) drawOp() kit.Op {
	r := c.run
	key := "x"
	if r.dice.IntN(4) == 0 {
		key = "y"
	}
	reads := r.stage < clientsAtOnce || r.stage >= freshReads
	switch {
	case c.last != nil && r.stage >= lostReplies && r.dice.IntN(6) == 0:
		return c.last.op // Two equal calls are no duplicate.
	case reads && r.dice.IntN(5) < 2:
		return kit.Op{Key: key}
	case r.measured:
		return kit.Op{Append: true, Key: key}
	}
	letter := 'a' + rune(c.id-kit.Servers-1)
	return kit.Op{Append: true, Key: key, Value: fmt.Sprintf("%c%d%s", letter, c.made, pieceEnd)}
}
