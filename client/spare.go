package client

import (
	"context"
	"net/http"
	"net/http/httptrace"
	"sync/atomic"
	"time"
)

// spareTime is how long a spare connection stays open. Package net/http keeps such a connection if the
// request that has dialled it gets another one first, or ends. A process closes it 5 s after the dial, since
// no header has come. A broadcast that is sent at that moment would fail, with an unknown outcome.
const spareTime = 2 * time.Second

// waitsKey is the key of an *atomic.Bool in the context of a request. It says that the request waits for a
// connection.
type waitsKey struct{}

// exchange sends a request, and notes which connection it uses.
func (c *Client) exchange(request *http.Request) (*http.Response, error) {
	waits := new(atomic.Bool)
	defer waits.Store(false)
	ctx := context.WithValue(request.Context(), waitsKey{}, waits)
	ctx = httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{
		GetConn: func(string) { waits.Store(true) },
		GotConn: func(got httptrace.GotConnInfo) {
			if conn, ok := connectionOf(got.Conn); ok {
				conn.useOrEnd.Do(func() {})
			}
			waits.Store(false)
		},
	})
	return c.http.Do(request.WithContext(ctx))
}

// endIfSpare closes the connection after spareTime, unless a request has used it by then. That is put off
// while the request that has dialled it still waits, as for a slow handshake.
//
// A request may have just taken the connection from the pool. It then writes nothing to it, so package
// net/http sends it over another one. A Stream fails instead.
func (c *connection) endIfSpare(waits *atomic.Bool) {
	time.AfterFunc(spareTime, func() {
		if waits.Load() {
			c.endIfSpare(waits)
			return
		}
		c.useOrEnd.Do(func() { _ = c.Close() }) // Nothing is left to be written.
	})
}
