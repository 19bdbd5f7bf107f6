package client_test

import (
	"bufio"
	"context"
	"io"
	"net"
	"net/http"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/client"
)

// dialSlowly returns a Client whose dials take a second, and their number.
func dialSlowly(t *testing.T) (*client.Client, *atomic.Int64) {
	t.Helper()
	c, err := client.New("http://p1.test")
	require.NoError(t, err)
	t.Cleanup(c.Close)
	dials := new(atomic.Int64)
	c.SetDial(func(context.Context) (net.Conn, error) {
		dials.Add(1)
		<-time.After(time.Second)
		near, far := net.Pipe()
		go answerUnlessLate(far)
		return near, nil
	})
	return c, dials
}

// answerUnlessLate is a process that gives up a connection without a first header after 5 s. The news of that
// crosses the next request.
func answerUnlessLate(conn net.Conn) {
	defer conn.Close()
	accepted, in := time.Now(), bufio.NewReader(conn)
	for first := true; ; first = false {
		_, err := http.ReadRequest(in)
		if err != nil || first && time.Since(accepted) >= 5*time.Second {
			return
		}
		const answer = "HTTP/1.1 200 OK\r\nContent-Length: 14\r\n\r\n" + `{"instance":1}`
		_, _ = io.WriteString(conn, answer) // The next read fails too.
	}
}

func TestABroadcastDoesNotMeetTheEndOfASpareConnection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, _ := dialSlowly(t)
		ctx, cancel := context.WithTimeout(t.Context(), time.Second/2)
		defer cancel()
		require.Error(t, c.Healthy(ctx), "the dial outlasts this request")

		<-time.After(6 * time.Second)
		_, err := c.Broadcast(t.Context(), nil)
		require.NoError(t, err)
	})
}

func TestAConnectionThatWasUsedIsNoSpare(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, dials := dialSlowly(t)
		require.NoError(t, c.Healthy(t.Context()))
		<-time.After(20 * time.Second)
		require.NoError(t, c.Healthy(t.Context()))
		require.EqualValues(t, 1, dials.Load())
	})
}
