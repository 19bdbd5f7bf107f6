package link

import (
	"context"
	"errors"
	"io"
	"net"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
)

// echoing serves streams with the dialer's number, and then with an echo.
func echoing(c *Config) {
	c.Stream = func(from process.ID, conn net.Conn) {
		_, _ = conn.Write([]byte{byte(from)})
		_, _ = io.Copy(conn, conn)
	}
}

// dialEcho makes a stream, and uses it after the context of Dial has ended.
func dialEcho(t *testing.T, h *host, to process.ID) net.Conn {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	conn, err := h.Dial(ctx, to)
	cancel()
	require.NoError(t, err)
	_, err = conn.Write([]byte{42})
	require.NoError(t, err)
	came, err := io.ReadAll(io.LimitReader(conn, 2))
	require.NoError(t, err)
	require.Equal(t, []byte{byte(h.config.Self), 42}, came)
	return conn
}

func TestStreamsAreBoundedAndLeaveThePairAlone(t *testing.T) {
	r := newRelays(t, 2)
	p1, p2 := start(t, r, 1, echoing), start(t, r, 2, echoing)
	p2.awaitConnected(t, 1)
	incoming := p2.peer(1).incoming
	pair := func() net.Conn {
		incoming.mu.Lock()
		defer incoming.mu.Unlock()
		return incoming.conn
	}
	var conn net.Conn
	before := pair()
	for range maxStreams {
		conn = dialEcho(t, p1, 2)
		dialEcho(t, p2, 1)
	}
	_, err := p1.Dial(t.Context(), 2)
	require.ErrorContains(t, err, "serves 4 streams")
	require.NoError(t, conn.Close())
	eventually(t, func() bool { return len(incoming.streams) < maxStreams })
	dialEcho(t, p1, 2)
	require.Same(t, before, pair())
}

func TestTheBytesOfStreamsAreCounted(t *testing.T) {
	r := newRelays(t, 2)
	p1, p2 := start(t, r, 1, echoing), start(t, r, 2, echoing)
	conn := dialEcho(t, p1, 2)
	const size = 1000
	_, err := conn.Write(make([]byte, size))
	require.NoError(t, err)
	_, err = io.ReadFull(conn, make([]byte, size))
	require.NoError(t, err)
	p2.Close() // Its handler has then counted its last write.
	dialer, server := p1.Stats().Peers[2], p2.Stats().Peers[1]
	require.Equal(t, [2]uint64{size + 1, size + 2}, [2]uint64{dialer.BytesSent, dialer.BytesReceived})
	require.Equal(t, [2]uint64{size + 2, size + 1}, [2]uint64{server.BytesSent, server.BytesReceived})
	require.Zero(t, dialer.PacketsSent+dialer.PacketsReceived)
}

func TestLK4StreamsAreRefused(t *testing.T) {
	introducing := func(c *Config) {
		c.Introduce = func(process.ID) Introduction { return Introduction{} }
		c.Judge = func(process.ID, Introduction) error { return nil }
	}
	own := errors.New("other members or another directory")
	for reason, change := range map[string]func(*Config){
		"no streams": func(c *Config) { c.Stream = nil },
		"cluster":    func(c *Config) { c.Cluster = "blue" },
		"variant":    func(c *Config) { c.Variant = "fall" },
		"not among":  func(c *Config) { delete(c.Peers, 1) },
		"directory":  func(c *Config) { c.Recognize = func(process.ID, string) error { return own } },
		"members":    func(c *Config) { c.Judge = func(process.ID, Introduction) error { return own } },
	} {
		t.Run(reason, func(t *testing.T) {
			r := newRelays(t, 2)
			p2 := start(t, r, 2, func(c *Config) { echoing(c); introducing(c); change(c) })
			_, err := start(t, r, 1, introducing).Dial(t.Context(), 2)
			require.ErrorAs(t, err, new(*RefusedError))
			require.ErrorContains(t, err, reason)
			eventually(t, func() bool { return p2.peer(1) == nil || len(p2.peer(1).incoming.streams) == 0 })
		})
	}
}

func TestCloseEndsStreamsAndWaitsForHandlers(t *testing.T) {
	r := newRelays(t, 2)
	var returned atomic.Bool
	p1, p2 := start(t, r, 1, echoing), start(t, r, 2, func(c *Config) {
		echoing(c)
		echo := c.Stream
		c.Stream = func(from process.ID, conn net.Conn) { echo(from, conn); returned.Store(true) }
	})
	conns := []net.Conn{dialEcho(t, p1, 2), dialEcho(t, p2, 1)}
	p2.Close()
	require.True(t, returned.Load())
	for _, conn := range conns {
		_, err := conn.Read(make([]byte, 1))
		require.Error(t, err)
	}
	_, err := p2.Dial(t.Context(), 1)
	require.ErrorIs(t, err, net.ErrClosed)
	_, err = p1.Dial(t.Context(), 1)
	require.ErrorContains(t, err, "expected a peer")
}
