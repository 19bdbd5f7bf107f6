package redis

import (
	"bufio"
	"context"
	"errors"
	"net"
	"time"

	"github.com/tidwall/redcon"
)

// client is one connection. One goroutine reads its commands, carries them out in batches, and answers
// them.
type client struct {
	server *Server
	conn   net.Conn
	socket net.Conn // Below TLS, or else conn. Other goroutines use only this.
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

	out   []byte // Answers that are not written yet.
	begun int    // Where in out the current answer begins.
	room  room
	late  late
	mute  mute
	quit  bool

	batch   batch
	pending *pipeline // The steps for a kv.Transactor that are not begun yet.
	byKey   bool      // After PAXON.ORDER KEY: commands keep their order at each key, and not between keys.
	// overdue is set when a command had no answer in time. Commands that arrived after it are not begun,
	// because the client will soon give up on all of them.
	overdue bool

	multi    *transaction // The commands since MULTI; nil outside of a transaction.
	watched  *watches
	tracking tracking
}

// Answers are collected until they have writeAt bytes, or no command is left to read. One write then
// sends them. A buffer of more than keepOut bytes is freed after the write.
const (
	writeAt = 64 << 10
	keepOut = 256 << 10
)

func newClient(s *Server, conn net.Conn) *client {
	c := &client{server: s, conn: conn, socket: conn, id: s.ids.Add(1), since: time.Now()}
	c.base, c.stop = context.WithCancel(s.base)
	c.batch.keys = map[string]*access{}
	c.in = reader{
		in: bufio.NewReaderSize(c, maxInline), limits: s.config.Limits, stranger: s.config.Password != nil,
	}
	return c
}

// Read reads from the connection, for the reader. Before it waits for more bytes, it carries out the
// commands that have arrived, and writes their answers.
func (c *client) Read(p []byte) (int, error) {
	if err := c.carryOut(); err != nil {
		return 0, err
	}
	if err := c.flush(); err != nil {
		return 0, err
	}
	if !c.more {
		c.overdue = false
	}
	c.batch.copies.forget()
	n, err := c.conn.Read(p)
	c.more = n == len(p)
	return n, err
}

// flush writes the answers. After a failure nothing more is written.
func (c *client) flush() error {
	if len(c.out) == 0 || c.late.failed != nil {
		return c.late.failed
	}
	err := c.conn.SetWriteDeadline(time.Now().Add(c.server.config.Unread))
	if err == nil {
		_, err = c.conn.Write(c.out)
	}
	c.out, c.begun = c.out[:0], 0
	if cap(c.out) > keepOut {
		c.out = nil
	}
	c.late.failed = err
	return err
}

// serve answers requests until the connection ends: because the client closes it, breaks the protocol or
// leaves answers unread, or because the server closes.
func (c *client) serve() {
	defer c.late.end()
	for !c.quit && !c.server.isClosing() {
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
		}
		break
	}
	if c.carryOut() == nil {
		_ = c.flush() // The connection ends in any case.
	}
}
