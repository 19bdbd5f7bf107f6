package link

import (
	"context"
	"errors"
	"net"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/sending"
)

// pipes is a Network of one address, without the operating system.
type pipes struct {
	net.Listener
	accepted chan net.Conn
	closed   chan struct{}
}

func newPipes() *pipes { return &pipes{accepted: make(chan net.Conn), closed: make(chan struct{})} }

func (p *pipes) Listen(string) (net.Listener, error) { return p, nil }

func (p *pipes) Dial(ctx context.Context, _ string) (net.Conn, error) {
	near, far := net.Pipe()
	select {
	case p.accepted <- far:
		return near, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func (p *pipes) Accept() (net.Conn, error) {
	select {
	case c := <-p.accepted:
		return c, nil
	case <-p.closed:
		return nil, net.ErrClosed
	}
}

func (p *pipes) Addr() net.Addr { return &net.IPAddr{} }

func (p *pipes) Close() error {
	close(p.closed)
	return nil
}

// fromTo listens by one Network and dials by another.
type fromTo struct{ listens, dials Network }

func (n fromTo) Listen(address string) (net.Listener, error) { return n.listens.Listen(address) }

func (n fromTo) Dial(ctx context.Context, address string) (net.Conn, error) {
	return n.dials.Dial(ctx, address)
}

// Links need only the methods of net.Conn from a connection, and no socket.
func TestLinksOnAnotherNetwork(t *testing.T) {
	n1, n2 := newPipes(), newPipes()
	on := func(n Network) func(c *Config) {
		return func(c *Config) {
			c.Network = n
			c.BackoffStart, c.BackoffMax = time.Minute, time.Minute // So that no attempt is cancelled.
		}
	}
	_, p1, p2 := pair(t, on(fromTo{n1, n2}), on(fromTo{n2, n1}))
	for i, size := range []int{1, sending.FlushBytes, 3 * writeAtOnce, 1} {
		p1.Send(2, packet(uint64(i), size))
		p2.Send(1, packet(uint64(i), size))
		p1.Flush()
		p2.Flush()
	}
	for i, size := range []int{1, sending.FlushBytes, 3 * writeAtOnce, 1} {
		require.Equal(t, received{1, packet(uint64(i), size)}, await(t, p2.received, anything))
		require.Equal(t, received{2, packet(uint64(i), size)}, await(t, p1.received, anything))
	}
}

var errNoNetwork = errors.New("no network")

type none struct{ Network }

func (none) Listen(string) (net.Listener, error) { return nil, errNoNetwork }

func TestListenErrorOfAnotherNetwork(t *testing.T) {
	p1 := start(t, newRelays(t, 1), 1, nil)
	config := p1.config
	config.Network = none{}
	_, err := Listen(config)
	require.ErrorIs(t, err, errNoNetwork)
}

func TestWatchersThatBeginApartLookTogether(t *testing.T) {
	const period = 250 * time.Millisecond
	second := time.Unix(1e9, 0)
	for _, begun := range []time.Duration{0, time.Millisecond, period - 1} {
		require.Equal(t, period, begun+untilMultiple(second.Add(begun), period))
	}
}
