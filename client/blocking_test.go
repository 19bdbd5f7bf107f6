package client_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"iter"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/process"
	"paxon/tob"
)

type anyKey struct{}

func (anyKey) ID() process.ID                { return process.FirstClientKey }
func (anyKey) Sign([]byte) process.Signature { return make(process.Signature, 64) }

func errorOf[T any](_ T, err error) error { return err }

func lastError[T any](all iter.Seq2[T, error]) (last error) {
	for _, err := range all {
		last = err
	}
	return last
}

// blocking returns a call of each method that blocks.
func blocking(ctx context.Context, t *testing.T, c *client.Client, p []byte) map[string]func() error {
	t.Helper()
	g, err := client.NewGroup([]*client.Client{c}, nil)
	require.NoError(t, err)
	q, err := client.NewQuorum([]*client.Client{c}, 0, anyKey{})
	require.NoError(t, err)
	m := tob.Broadcast{Client: tob.Client{Process: process.FirstClientKey}, Sequence: 1, Payload: p}
	var from tob.Position
	stream := func(use func(*client.Stream) error) func() error {
		return func() error {
			s, err := c.Stream(ctx, m.Client)
			require.NoError(t, err)
			defer s.Close()
			for err == nil {
				err = use(s)
			}
			return err
		}
	}
	return map[string]func() error{
		"NewClient":             func() error { return errorOf(c.NewClient(ctx)) },
		"Broadcast":             func() error { return errorOf(c.Broadcast(ctx, p)) },
		"BroadcastAs":           func() error { return errorOf(c.BroadcastAs(ctx, m)) },
		"BroadcastSigned":       func() error { return errorOf(c.BroadcastSigned(ctx, m, nil)) },
		"Healthy":               func() error { return c.Healthy(ctx) },
		"Ready":                 func() error { return c.Ready(ctx) },
		"Status":                func() error { return errorOf(c.Status(ctx)) },
		"Members":               func() error { return errorOf(c.Members(ctx)) },
		"Edit":                  func() error { return errorOf(c.Edit(ctx, client.Edit{})) },
		"LogLevel":              func() error { return errorOf(c.LogLevel(ctx)) },
		"SetLogLevel":           func() error { return errorOf(c.SetLogLevel(ctx, "info")) },
		"Call":                  func() error { return c.Call(ctx, "GET", "/", nil, nil) },
		"Do":                    func() error { return errorOf(c.Do(ctx, "GET", "/", nil, nil)) },
		"Deliveries":            func() error { return lastError(c.Deliveries(ctx, from, true)) },
		"DeliveryBatches":       func() error { return lastError(c.DeliveryBatches(ctx, from, true)) },
		"Group.Deliveries":      func() error { return lastError(g.Deliveries(ctx, from, true)) },
		"Group.DeliveryBatches": func() error { return lastError(g.DeliveryBatches(ctx, from, false)) },
		"Quorum.Cluster":        func() error { return errorOf(q.Cluster(ctx)) },
		"Quorum.NewClient":      func() error { return errorOf(q.NewClient(ctx)) },
		"Quorum.BroadcastAs":    func() error { return errorOf(q.BroadcastAs(ctx, m)) },
		"Quorum.Call":           func() error { return q.Call(ctx, "GET", "/", nil, nil) },
		"Quorum.Deliveries":     func() error { return lastError(q.Deliveries(ctx, from, true)) },

		"Send":         stream(func(s *client.Stream) error { return s.Send(1, p) }),
		"SendSigned":   stream(func(s *client.Stream) error { return s.SendSigned(1, p, nil) }),
		"Flush":        stream(func(s *client.Stream) error { return errors.Join(s.Send(1, p), s.Flush()) }),
		"Receive":      stream(func(s *client.Stream) error { return errorOf(s.Receive()) }),
		"ReceiveBatch": stream(func(s *client.Stream) error { return errorOf(s.ReceiveBatch(nil)) }),
	}
}

// unanswered returns a client of a process that is frozen.
func unanswered(t *testing.T) (*client.Client, net.Listener) {
	t.Helper()
	server := httptest.NewUnstartedServer(nil)
	t.Cleanup(server.Close)
	c, err := client.New("http://" + server.Listener.Addr().String())
	require.NoError(t, err)
	return c, server.Listener
}

// The race detector sees a late read of the buffer.
func TestEachBlockingMethodEndsWithItsContext(t *testing.T) {
	c, _ := unanswered(t)
	for name := range blocking(t.Context(), t, c, nil) {
		t.Run(name, func(t *testing.T) {
			c, _ := unanswered(t)
			for _, limit := range []time.Duration{5 * time.Millisecond, 0, 5 * time.Millisecond} {
				ctx, cancel := context.WithTimeout(t.Context(), limit)
				buffer := make([]byte, 32<<10)
				require.ErrorIs(t, blocking(ctx, t, c, buffer)[name](), context.DeadlineExceeded)
				buffer[0]++
				cancel()
				c.Close()
			}
		})
	}
}

func TestAStreamEndsWithItsConnection(t *testing.T) {
	c, listener := unanswered(t)
	s, err := c.Stream(t.Context(), tob.Client{Process: 1})
	require.NoError(t, err)
	defer s.Close()
	conn, err := listener.Accept()
	require.NoError(t, err)
	require.NoError(t, errors.Join(errorOf(conn.Read(make([]byte, 4096))), conn.Close()))
	_, err = s.Receive()
	require.True(t, client.Retryable(err), err)
}

func TestAStreamTakesNoMessageAfterItsEnd(t *testing.T) {
	for _, end := range []func(*client.Stream){
		(*client.Stream).Close, func(s *client.Stream) { require.NoError(t, s.CloseSend()) },
	} {
		c, _ := unanswered(t)
		s, err := c.Stream(t.Context(), tob.Client{Process: 1})
		require.NoError(t, err)
		require.NoError(t, s.Send(1, nil))
		end(s)
		require.Error(t, s.Send(2, nil))
		require.Error(t, s.SendSigned(2, nil, nil))
		s.Close()
		require.Error(t, errorOf(s.Receive()))
	}
}

// A proxy may give up on the answer, and still pass the body on.
func TestABufferIsFreeAfterAnEarlyAnswer(t *testing.T) {
	for _, name := range []string{"Broadcast", "BroadcastAs", "BroadcastSigned"} {
		reused, came := make(chan struct{}), make(chan []byte, 1)
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			control := http.NewResponseController(w)
			_ = control.EnableFullDuplex()
			w.Header().Set("Content-Length", "0")
			w.WriteHeader(http.StatusGatewayTimeout)
			_ = control.Flush()
			<-reused
			body, _ := io.ReadAll(r.Body) // It may be cut.
			came <- body
		}))
		t.Cleanup(server.Close)
		c, err := client.New(server.URL)
		require.NoError(t, err)
		buffer := bytes.Repeat([]byte{1}, 8<<20)
		err = blocking(t.Context(), t, c, buffer)[name]()
		clear(buffer)
		close(reused)
		require.Error(t, err)
		require.Zero(t, bytes.Count(<-came, []byte{0}), name)
	}
}

func TestAForgottenMessageMayBeDelivered(t *testing.T) {
	for outcome, want := range map[string]bool{"": true, "delivered": true, "not delivered": false} {
		err := &client.RefusedError{Code: http.StatusConflict, Status: "forgotten", Outcome: outcome}
		require.Equal(t, want, client.MayBeDelivered(err), outcome)
	}
}
