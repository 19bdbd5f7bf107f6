package api

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"net/http"
	"os"
	"sync"
	"sync/atomic"

	"paxon/internal/budget"
)

// handshakeRecord is the first byte that a client of TLS sends.
const handshakeRecord = 0x16

// connection is a connection of a client. Its first byte decides whether it has TLS. So a client without TLS
// can be told over HTTP that it needs TLS. Close makes room for another connection.
type connection struct {
	net.Conn
	from   *connections
	pace   *budget.Pace
	excess bool // It is beyond those that are served.
	once   sync.Once

	// The first Read sets in and state. Requests come later, one at a time, and may set verified and proven.
	in       io.Reader
	state    *tls.ConnectionState // Nil without TLS.
	verified bool                 // The certificate of the client is accepted.
	proven   bool                 // It has brought a long payload.
	secured  atomic.Pointer[tls.Conn]
}

type connectionKey struct{}

// withConnection puts a connection into the context of its requests.
func withConnection(ctx context.Context, conn net.Conn) context.Context {
	return context.WithValue(ctx, connectionKey{}, conn)
}

// connectionOf returns the connection of a request, or nil if the request has not come through a Server.
func connectionOf(r *http.Request) *connection {
	c, _ := r.Context().Value(connectionKey{}).(*connection)
	return c
}

func (c *connection) Read(p []byte) (int, error) {
	if c.pace.Closed() { // The server renews the deadlines for each request.
		return 0, os.ErrDeadlineExceeded
	}
	if c.in == nil {
		if err := c.begin(); err != nil {
			return 0, err
		}
	}
	return c.in.Read(p)
}

// begin reads the first byte, and shakes hands if the client wants TLS. The deadline for the header of the
// first request bounds it.
func (c *connection) begin() error {
	first := make([]byte, 1)
	if _, err := io.ReadFull(c.Conn, first); err != nil {
		return err
	}
	c.in = io.MultiReader(bytes.NewReader(first), c.Conn)
	if first[0] != handshakeRecord {
		return nil
	}
	if c.from.tls == nil {
		c.from.failed(c, errors.New("the client uses TLS, and this server has none: use http://"))
		return nil // The answer in plain text tells the client, too.
	}
	secured := tls.Server(&reread{c.Conn, c.in}, c.from.tls)
	c.in = secured
	c.secured.Store(secured)
	if err := secured.Handshake(); err != nil {
		c.from.failed(c, err)
		return err
	}
	c.state = new(secured.ConnectionState())
	return nil
}

func (c *connection) Write(p []byte) (int, error) {
	to := c.Conn
	if secured := c.secured.Load(); secured != nil {
		to = secured
	}
	n, err := c.pace.Write(to, p)
	if err != nil { // A reset drops the unread bytes, and shows that the answer is incomplete.
		_, _ = c.SetLinger(0), c.Conn.Close()
	}
	return n, err
}

func (c *connection) Close() error {
	defer c.once.Do(func() { c.from.release(c) })
	if secured := c.secured.Load(); secured != nil {
		return secured.Close()
	}
	return c.Conn.Close()
}

// SetLinger is that of a TCP connection. breakOff needs it. Close then sends no orderly end of TLS either.
func (c *connection) SetLinger(sec int) error {
	c.secured.Store(nil)
	if tcp, ok := c.Conn.(*net.TCPConn); ok {
		return tcp.SetLinger(sec)
	}
	return errors.ErrUnsupported
}

// reread is a connection whose first bytes were read already.
type reread struct {
	net.Conn
	all io.Reader
}

func (r *reread) Read(p []byte) (int, error) { return r.all.Read(p) }
