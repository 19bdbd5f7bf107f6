package redis

import (
	"bufio"
	"context"
	"errors"
	"net"
	"sync/atomic"
	"time"

	"github.com/tidwall/redcon"

	"paxon/internal/budget"
)

// client is one connection. One goroutine reads its commands, carries them out in batches, and answers
// them.
type client struct {
	server *Server
	conn   net.Conn
	socket net.Conn // Below conn. Other goroutines use only this.
	id     int64
	since  time.Time
	about  about
	resp3  bool // The client has chosen version 3 of the protocol.
	// base is the parent of the contexts of this client's commands. If they were children of the server's
	// context, clients would contend for its lock whenever a command begins or ends.
	base context.Context
	stop context.CancelFunc
	in   reader
	more bool // The last read filled its buffer, so more may have arrived.
	// ahead has bytes that have arrived, of which the reader has taken some. It is nil without any.
	ahead   []byte
	taken   int
	timed   bool // Reads have a deadline.
	backlog backlog
	pace    budget.Pace

	requests, values loan
	overdraft        atomic.Int64 // Its part of the server's.

	out   []byte // Answers that are not written yet.
	begun int    // Where in out the current answer begins.
	room  room
	late  late
	mute  mute
	quit  bool

	unanswered int // The memory of the requests that take has passed on to a batch.

	batch   batch
	runSize int       // The bytes of arguments at which its next run ends: see planRun.
	pending *pipeline // The steps for a kv.Transactor that are not begun yet.
	byKey   bool      // After PAXON.ORDER KEY: commands keep their order at each key, and not between keys.
	// overdue is set when a command had no answer in time. Commands that arrived after it are not begun,
	// because the client will soon give up on all of them.
	overdue bool
	// astray is set while the last SELECT was refused. Some clients ignore that refusal, and their commands
	// on keys would go to the wrong database.
	astray bool

	multi    *transaction // The commands since MULTI; nil outside of a transaction.
	watched  *watches
	tracking tracking
	matched  int // See call.matches.
}

// Answers are collected until they have writeAt bytes, or no command is left to read. One write then
// sends them. Without a long buffer they are written at ownAt bytes, so that a short answer always has room.
const (
	writeAt = 64 << 10
	ownAt   = 7 << 10
)

func newClient(s *Server, conn net.Conn) *client {
	c := &client{server: s, conn: conn, socket: conn, id: s.ids.Add(1), since: time.Now()}
	c.requests, c.values = s.memory.requests.loan(&c.pace), s.memory.values.loan(&c.pace)
	c.backlog.share = s.memory.backlogs.Share(0)
	c.backlog.share.Pace, c.pace.Interrupt = &c.pace, c.interrupt
	c.base, c.stop = context.WithCancel(s.base)
	c.batch.keys, c.batch.uses = map[string]*access{}, map[string]int{}
	c.in = reader{
		in: bufio.NewReaderSize(c, shortBuffer), limits: s.config.Limits, room: c.admits,
		stranger: s.config.Password != nil,
	}
	return c
}

// serve answers requests until the connection ends: because the client closes it, breaks the protocol or
// stalls, or because the server closes.
func (c *client) serve() {
	defer c.late.end()
	for !c.quit && !c.ends() {
		q, err := c.in.next()
		if err == nil {
			if c.take(q) != nil {
				return
			}
			continue
		}
		if c.carryOut() != nil {
			return
		}
		if wrong, ok := errors.AsType[protocolError](err); ok {
			c.server.counts.refused(refusedProtocol)
			c.out = redcon.AppendError(c.out, wrong.Error())
		} else if c.pace.Closed() {
			c.out = redcon.AppendError(c.out, errStalled.Error())
		} else if c.backlog.dropped {
			c.refuseRest()
		}
		break
	}
	if c.carryOut() == nil {
		_ = c.flush() // The connection ends in any case.
	}
}
