package client

import (
	"context"
	"crypto/tls"
	"io"
	"net"
	"net/http/httptrace"
	"sync/atomic"
)

// connection ends the body of its Stream. Package net/http reports no failure while it waits for a body.
type connection struct {
	net.Conn
	body   atomic.Pointer[io.PipeWriter]
	closed atomic.Bool
}

func dial(ctx context.Context, network, address string) (net.Conn, error) {
	conn, err := new(net.Dialer).DialContext(ctx, network, address)
	if err != nil {
		return nil, err
	}
	return &connection{Conn: conn}, nil
}

func (c *connection) Close() error {
	c.closed.Store(true)
	if body := c.body.Load(); body != nil {
		_ = body.CloseWithError(io.ErrUnexpectedEOF) // It always succeeds.
	}
	return c.Conn.Close()
}

// withBody returns the context for a request whose body ends with its connection.
func withBody(ctx context.Context, body *io.PipeWriter) context.Context {
	return httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{GotConn: func(got httptrace.GotConnInfo) {
		if secured, ok := got.Conn.(*tls.Conn); ok {
			got.Conn = secured.NetConn()
		}
		if c, ok := got.Conn.(*connection); ok {
			if c.body.Store(body); c.closed.Load() {
				_ = c.Close() // The first call has missed the body.
			}
		}
	}})
}
