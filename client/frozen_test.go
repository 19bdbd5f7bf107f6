package client_test

import (
	"context"
	"io"
	"net"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/client"
)

func TestAHandshakeWithAFrozenProcessLeavesNoSocket(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, err := client.New("https://p1.test")
		require.NoError(t, err)
		near, far := net.Pipe()
		c.SetDial(func(context.Context) (net.Conn, error) { return near, nil })
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		require.True(t, client.Retryable(c.Healthy(ctx)))

		require.NoError(t, far.SetReadDeadline(time.Now().Add(time.Minute)))
		_, err = io.Copy(io.Discard, far)
		require.NoError(t, err, "the socket is still open")
	})
}

func TestAHandshakeThatTakesTooLongIsRetryable(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, err := client.New("https://p1.test")
		require.NoError(t, err)
		near, _ := net.Pipe()
		c.SetDial(func(context.Context) (net.Conn, error) { return near, nil })
		err = c.Healthy(t.Context())
		require.ErrorContains(t, err, "TLS handshake timeout")
		require.True(t, client.Retryable(err))
	})
}
