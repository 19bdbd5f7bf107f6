package client

import (
	"context"
	"net"
	"net/http"
)

// SetDial replaces the network of a Client.
func (c *Client) SetDial(dial func(context.Context) (net.Conn, error)) {
	transport := c.http.Transport.(*http.Transport)
	transport.Proxy = nil
	transport.DialContext = func(ctx context.Context, _, _ string) (net.Conn, error) {
		conn, err := dial(ctx)
		if err != nil {
			return nil, err
		}
		return newConnection(ctx, conn), nil
	}
}
