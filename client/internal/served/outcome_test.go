package served_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"net"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/internal/envelope"
	"paxon/internal/wait"
	"paxon/node/api"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

// answeredBy returns the Client of a new server.
func answeredBy(t *testing.T, handler http.HandlerFunc) *client.Client {
	t.Helper()
	server := httptest.NewServer(handler)
	t.Cleanup(server.Close)
	c, err := client.New(server.URL)
	require.NoError(t, err)
	t.Cleanup(c.Close)
	return c
}

// closingEarly reads a request, and closes the connection without an answer.
func closingEarly(_ http.ResponseWriter, r *http.Request) {
	_, _ = io.Copy(io.Discard, r.Body)
	panic(http.ErrAbortHandler)
}

func notDelivering(code int, status string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(code)
		_, _ = fmt.Fprintf(w, `{"error":"refused","status":%q,"outcome":"not delivered"}`, status)
	}
}

func assertCutShort(t *testing.T, err error) {
	t.Helper()
	assert.NotErrorIs(t, err, io.EOF)
	assert.ErrorIs(t, err, io.ErrUnexpectedEOF)
	assert.True(t, client.Retryable(err))
}

// streamOfTwo returns a stream that has sent two messages, and has ended its request.
func streamOfTwo(t *testing.T, c *client.Client) *client.Stream {
	t.Helper()
	s, err := c.ShortStream(t.Context(), tob.Client{})
	require.NoError(t, err)
	t.Cleanup(s.Close)
	require.NoError(t, s.Send(1, nil))
	require.NoError(t, s.Send(2, nil))
	require.NoError(t, s.CloseSend())
	return s
}

// CL8.
func TestAStreamWithoutAnAnswerHasNoCleanEnd(t *testing.T) {
	s := streamOfTwo(t, answeredBy(t, closingEarly))
	_, err := s.Receive()
	assertCutShort(t, err)
	assert.True(t, client.MayBeDelivered(err))
	_, err = s.ReceiveBatch(nil)
	assertCutShort(t, err)
	assertCutShort(t, s.Send(3, nil))
}

// CL8: the answers are cut at each byte, by a broken connection or by a proxy that hides it.
func TestOnlyTheLastAnswerEndsAStream(t *testing.T) {
	whole := envelope.AppendAnswer(nil, 1, "delivered", tob.Position{Instance: 1})
	whole = envelope.AppendAnswer(whole, 2, "delivered", tob.Position{Instance: 2})
	endAfter := func(length int, broken bool) (err error) {
		s := streamOfTwo(t, answeredBy(t, func(w http.ResponseWriter, r *http.Request) {
			_, _ = io.Copy(io.Discard, r.Body)
			_, _ = w.Write(whole[:length])
			_ = http.NewResponseController(w).Flush()
			if broken {
				panic(http.ErrAbortHandler)
			}
		}))
		for err == nil {
			_, err = s.Receive()
		}
		return err
	}
	for length := range whole {
		assertCutShort(t, endAfter(length, false))
		assertCutShort(t, endAfter(length, true))
	}
	assert.Same(t, io.EOF, endAfter(len(whole), false))
}

func endOf[T any](all iter.Seq2[T, error]) (last error) {
	for _, err := range all {
		last = err
	}
	return last
}

// CL8.
func TestDeliveriesWithoutAnAnswerHaveNoCleanEnd(t *testing.T) {
	c := answeredBy(t, closingEarly)
	assertCutShort(t, endOf(c.Deliveries(t.Context(), tob.Position{}, false)))
	assertCutShort(t, endOf(c.DeliveryBatches(t.Context(), tob.Position{}, true)))
}

// CL8: a Group that has read before fails already at the status.
func TestAGroupWithoutAnAnswerHasNoCleanEnd(t *testing.T) {
	cluster := nodetest.New(t, nodetest.Config{Processes: 1})
	cluster.AwaitDelivered(cluster.Broadcast(1, nil))
	routes := api.New(cluster.Node(1))
	var broken atomic.Bool
	c := answeredBy(t, func(w http.ResponseWriter, r *http.Request) {
		if broken.Load() {
			closingEarly(w, r)
		}
		routes.ServeHTTP(w, r)
	})
	g, err := client.NewGroup([]*client.Client{c}, nil)
	require.NoError(t, err)
	require.NoError(t, endOf(g.Deliveries(t.Context(), tob.Position{}, false)))
	broken.Store(true)
	assertCutShort(t, endOf(g.Deliveries(t.Context(), tob.Position{}, false)))
}

func TestAMalformedStreamMayDeliverItsEarlierMessages(t *testing.T) {
	cluster := nodetest.New(t, nodetest.Config{Processes: 1})
	c := answeredBy(t, api.New(cluster.Node(1)).ServeHTTP)
	name, err := c.NewClient(t.Context())
	require.NoError(t, err)
	s, err := c.Stream(t.Context(), name)
	require.NoError(t, err)
	defer s.Close()
	require.NoError(t, s.Send(1, []byte("pay")))
	require.NoError(t, s.SendSigned(2, nil, make(process.Signature, process.MaxSignature+1)))
	require.NoError(t, s.CloseSend())
	for err == nil {
		_, err = s.Receive()
	}
	require.ErrorContains(t, err, "answered 400")
	assert.True(t, client.MayBeDelivered(err))
	for d, err := range c.Deliveries(t.Context(), tob.Position{}, true) {
		require.NoError(t, err)
		assert.Equal(t, "pay", string(d.Payload))
		break
	}
}

func TestAProxyMayRefuseAStreamMidway(t *testing.T) {
	for _, refusal := range []struct {
		code      int
		body      string
		uncertain bool
	}{
		{http.StatusRequestEntityTooLarge, "of a proxy", true},
		{http.StatusRequestTimeout, "of a proxy", true},
		{http.StatusUnauthorized, "of a proxy", false},
		{http.StatusBadRequest, `{"error":"no client","status":"malformed"}`, false},
	} {
		s := streamOfTwo(t, answeredBy(t, func(w http.ResponseWriter, r *http.Request) {
			_, _ = io.Copy(io.Discard, r.Body)
			http.Error(w, refusal.body, refusal.code)
		}))
		_, err := s.Receive()
		assert.Equal(t, refusal.uncertain, client.MayBeDelivered(err), err)
	}
}

// Another cluster names the Pin while a broadcast is under way.
func TestAPinRefusesTheAnswerOfADeliveredMessage(t *testing.T) {
	pin := client.NewPin("")
	other := answeredBy(t, func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Paxon-Cluster", "other")
	})
	routes := api.New(nodetest.New(t, nodetest.Config{Processes: 1}).Node(1))
	c := answeredBy(t, func(w http.ResponseWriter, r *http.Request) {
		assert.NoError(t, other.Pinned(pin).Healthy(r.Context()))
		routes.ServeHTTP(w, r)
	})
	for _, delivered := range []bool{true, false} { // The second request has the name.
		_, err := c.Pinned(pin).Broadcast(t.Context(), nil)
		require.ErrorContains(t, err, "answered 412")
		assert.Equal(t, delivered, client.MayBeDelivered(err))
		status, err := c.Status(t.Context())
		require.NoError(t, err)
		assert.EqualValues(t, 1, status.Delivered)
	}
}

func TestAPinRefusesTheAnswersOfAStream(t *testing.T) {
	c := answeredBy(t, func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.Copy(io.Discard, r.Body)
		w.Header().Set("Paxon-Cluster", "other")
	})
	_, err := streamOfTwo(t, c.Pinned(client.NewPin("own"))).Receive()
	require.ErrorContains(t, err, "answered 412")
	assert.True(t, client.MayBeDelivered(err))
}

// blankKey signs for servers that check no signature.
type blankKey struct{}

func (blankKey) ID() process.ID                { return process.FirstClientKey }
func (blankKey) Sign([]byte) process.Signature { return nil }

func TestTheRefusalOfAQuorumHidesNoOtherAttempt(t *testing.T) {
	unauthorized := notDelivering(http.StatusUnauthorized, "unauthorized")
	large := notDelivering(http.StatusRequestEntityTooLarge, "too large")
	unsigned := notDelivering(http.StatusForbidden, "unsigned")
	var requests atomic.Int32
	losingFirst := func(w http.ResponseWriter, r *http.Request) {
		if requests.Add(1) == 1 {
			closingEarly(w, r)
		}
		unauthorized(w, r)
	}
	for name, scene := range map[string]struct {
		processes []http.HandlerFunc
		uncertain bool
	}{
		"others":      {[]http.HandlerFunc{closingEarly, closingEarly, unauthorized, unauthorized}, true},
		"a retry":     {[]http.HandlerFunc{losingFirst}, true},
		"one attempt": {[]http.HandlerFunc{unauthorized}, false},
		"too large":   {[]http.HandlerFunc{closingEarly, closingEarly, large, large}, false},
		"unsigned":    {[]http.HandlerFunc{closingEarly, closingEarly, unsigned, unsigned}, false},
	} {
		var all []*client.Client
		for _, handler := range scene.processes {
			all = append(all, answeredBy(t, handler))
		}
		q, err := client.NewQuorum(all, (len(all)-1)/3, blankKey{})
		require.NoError(t, err)
		message := tob.Broadcast{Client: tob.Client{Process: process.FirstClientKey}}
		_, err = q.BroadcastAs(t.Context(), message)
		var refused *client.RefusedError
		require.ErrorAs(t, err, &refused, name)
		assert.Equal(t, scene.uncertain, client.MayBeDelivered(err), name)
	}
}

func TestJoinedAttemptsAreCertainOnlyIfEachIs(t *testing.T) {
	lost := &client.UnreachableError{Err: io.ErrUnexpectedEOF}
	certain := []error{
		&client.RefusedError{Code: http.StatusUnauthorized, Outcome: "not delivered"},
		&client.UnreachableError{Err: &net.OpError{Op: "dial", Err: net.ErrClosed}},
		&client.UnreachableError{Err: &client.TLSError{Err: http.ErrSchemeMismatch}},
		client.ErrNoKey,
	}
	assert.False(t, client.MayBeDelivered(errors.Join(certain...)))
	for _, err := range certain {
		assert.True(t, client.MayBeDelivered(errors.Join(lost, err)), err)
		nested := errors.Join(err, errors.Join(err, lost))
		assert.True(t, client.MayBeDelivered(fmt.Errorf("paying: %w", nested)), err)
		assert.False(t, client.MayBeDelivered(fmt.Errorf("%w: %w", errors.New("no payment"), err)), err)
	}
}

func TestTheFailureOfAnotherCallCountsAsACancellation(t *testing.T) {
	for _, other := range []error{
		&client.UnreachableError{Err: &net.OpError{Op: "dial", Err: net.ErrClosed}},
		&client.UnreachableError{Err: &client.TLSError{Err: http.ErrSchemeMismatch}},
		&client.RefusedError{Code: http.StatusServiceUnavailable, Outcome: "not delivered"},
		&client.NoQuorumError{},
	} {
		ctx, cancel := context.WithCancelCause(t.Context())
		cancel(other)
		cause := wait.Cause(ctx)
		assert.False(t, client.Retryable(cause), other)
		inFlight := &client.UnreachableError{Err: cause}
		assert.True(t, client.Retryable(inFlight), other)
		assert.True(t, client.MayBeDelivered(inFlight), other)
	}
}
