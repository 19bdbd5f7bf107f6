package link_test

import (
	"crypto/tls"
	"io"
	"net"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node/link"
)

func TestASharedPortSortsItsConnections(t *testing.T) {
	port, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	links, others := link.Share(port)
	dial := func() net.Conn {
		conn, err := net.Dial("tcp", port.Addr().String())
		require.NoError(t, err)
		t.Cleanup(func() { _ = conn.Close() })
		return conn
	}
	dial() // It says nothing, and holds up no other.

	for text, side := range map[string]net.Listener{"PAXON and more": links, "PATCH /": others, "P": others} {
		conn := dial()
		_, err := io.WriteString(conn, text)
		require.NoError(t, err)
		require.NoError(t, conn.(*net.TCPConn).CloseWrite())
		sorted, err := side.Accept()
		require.NoError(t, err)
		require.Implements(t, (*syscall.Conn)(nil), sorted, "the event loop writes to the socket itself")
		came, err := io.ReadAll(sorted)
		require.NoError(t, err)
		require.Equal(t, text, string(came))
		require.NoError(t, sorted.Close())
	}

	for protocol, side := range map[string]net.Listener{link.Protocol: links, "h2": others} {
		client := tls.Client(dial(), &tls.Config{ServerName: "paxon", NextProtos: []string{protocol}})
		go func() { _ = client.Handshake() }() // The server has no certificate.
		sorted, err := side.Accept()
		require.NoError(t, err)
		var offered []string
		server := tls.Server(sorted, &tls.Config{
			GetConfigForClient: func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
				offered = hello.SupportedProtos
				return nil, io.EOF
			},
		})
		require.Error(t, server.Handshake())
		require.Equal(t, []string{protocol}, offered, "the side gets the whole first message")
		require.NoError(t, sorted.Close())
	}

	require.NoError(t, links.Close())
	_, err = links.Accept()
	require.ErrorIs(t, err, net.ErrClosed)
	dial()
	require.NoError(t, others.Close())
	require.ErrorIs(t, port.Close(), net.ErrClosed)
}

func TestBothSidesEndWithTheirPort(t *testing.T) {
	port, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	links, others := link.Share(port)
	require.NoError(t, port.Close())
	for _, side := range []net.Listener{links, others} {
		_, err = side.Accept()
		require.ErrorIs(t, err, net.ErrClosed)
		require.NoError(t, side.Close())
	}
}
