package proxy

import (
	"io"
	"net"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// guard bounds the waits of tests. It is reached only if something is broken.
const guard = 20 * time.Second

func newRelay(t *testing.T) *Relay {
	t.Helper()
	r, err := NewRelay()
	require.NoError(t, err)
	t.Cleanup(r.Close)
	return r
}

// point makes a relay forward to a new listener.
func point(t *testing.T, r *Relay, ended <-chan struct{}) net.Listener {
	t.Helper()
	l, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	require.NoError(t, err)
	t.Cleanup(func() { _ = l.Close() })
	require.NoError(t, l.SetDeadline(time.Now().Add(guard)))
	r.Point(l.Addr().String(), ended)
	return l
}

func dial(t *testing.T, r *Relay) net.Conn {
	t.Helper()
	c, err := net.Dial("tcp", r.Address())
	require.NoError(t, err)
	t.Cleanup(func() { _ = c.Close() })
	require.NoError(t, c.SetDeadline(time.Now().Add(guard)))
	return c
}

// connect returns both ends of a connection that has carried bytes each way.
func connect(t *testing.T, r *Relay, l net.Listener) (near, far net.Conn) {
	t.Helper()
	near = dial(t, r)
	far, err := l.Accept()
	require.NoError(t, err)
	t.Cleanup(func() { _ = far.Close() })
	require.NoError(t, far.SetDeadline(time.Now().Add(guard)))
	for from, to := range map[net.Conn]net.Conn{near: far, far: near} {
		_, err := io.WriteString(from, "word")
		require.NoError(t, err)
		came := make([]byte, len("word"))
		_, err = io.ReadFull(to, came)
		require.NoError(t, err)
		require.Equal(t, "word", string(came))
	}
	return near, far
}

func requireEnded(t *testing.T, all ...net.Conn) {
	t.Helper()
	for _, c := range all {
		_, err := c.Read(make([]byte, 1))
		require.Error(t, err)
		require.NotErrorIs(t, err, os.ErrDeadlineExceeded)
	}
}

func TestRelayFollowsItsTarget(t *testing.T) {
	r, ended := newRelay(t), make(chan struct{})
	requireEnded(t, dial(t, r))
	connect(t, r, point(t, r, ended))
	close(ended) // The listener stays, as that of another program would.
	requireEnded(t, dial(t, r))
	connect(t, r, point(t, r, nil))
}

func TestCutSparesLaterConnections(t *testing.T) {
	r := newRelay(t)
	l := point(t, r, nil)
	near, far := connect(t, r, l)
	r.Cut()
	requireEnded(t, near, far)
	connect(t, r, l)
}

func TestX1SidesEndTogether(t *testing.T) {
	r := newRelay(t)
	l := point(t, r, nil)
	near, far := connect(t, r, l)
	require.NoError(t, near.Close())
	requireEnded(t, far)
	near, far = connect(t, r, l)
	require.NoError(t, far.Close())
	requireEnded(t, near)
}

func TestX2AbandonKeepsThePort(t *testing.T) {
	r := newRelay(t)
	near, far := connect(t, r, point(t, r, nil))
	r.proxy.Abandon()
	requireEnded(t, near, far, dial(t, r))
}

func TestX3CloseEndsAll(t *testing.T) {
	r := newRelay(t)
	near, far := connect(t, r, point(t, r, nil))
	r.Close()
	require.Empty(t, r.joined)
	requireEnded(t, near, far)
}
