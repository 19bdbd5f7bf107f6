package served_test

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/vmihailenco/msgpack/v5"

	"paxon/client"
	"paxon/node/api"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
	"paxon/tob/frame"
)

// byzantine is four processes. A test may replace the API of each.
type byzantine struct {
	*nodetest.Cluster
	clients  []*client.Client
	handlers [4]atomic.Pointer[http.HandlerFunc]
}

func startByzantine(t *testing.T) *byzantine {
	t.Helper()
	b := &byzantine{Cluster: nodetest.New(t, nodetest.Config{Variant: "byzantine+fall"})}
	for i, id := range b.Processes() {
		honest := api.New(b.Node(id))
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if h := b.handlers[i].Load(); h != nil {
				(*h)(w, r)
			} else {
				honest.ServeHTTP(w, r)
			}
		}))
		t.Cleanup(func() {
			server.CloseClientConnections()
			server.Close()
		})
		c, err := client.New(server.URL)
		require.NoError(t, err)
		b.clients = append(b.clients, c)
	}
	return b
}

func (b *byzantine) quorum(t *testing.T, key client.Key) *client.Quorum {
	t.Helper()
	q, err := client.NewQuorum(b.clients, 1, key)
	require.NoError(t, err)
	t.Cleanup(q.Close)
	return q
}

func silent(_ http.ResponseWriter, r *http.Request) {
	_, _ = io.Copy(io.Discard, r.Body)
	<-r.Context().Done()
}

func refusing(code int, status string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(code)
		_, _ = fmt.Fprintf(w, `{"error":"so it is","status":%q,"outcome":"delivered"}`, status)
	}
}

// inventing answers at once: with a birth and a position of its own, and with deliveries from an instance on.
func inventing(born, instance uint64, deliveries int) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/v1/deliveries" {
			_, _ = fmt.Fprintf(w, `{"client":"p1.1.1.%d","instance":77,"process":1,"cluster":"x"}`, born)
			return
		}
		e := msgpack.NewEncoder(w)
		for i := 0; i != deliveries; i++ {
			if e.Encode([]any{instance, i, "p1.1.1.1", 1, []byte("lie")}) != nil {
				return
			}
		}
	}
}

func endless(w http.ResponseWriter, _ *http.Request) {
	_, err := io.WriteString(w, "\x95\x01\x00\xa8p1.1.1.1\x01\xc6\xff\xff\xff\xff")
	for filler := make([]byte, 1<<16); err == nil; {
		_, err = w.Write(filler)
	}
}

func collect(t *testing.T, q *client.Quorum, from tob.Position) (all []client.Delivery) {
	t.Helper()
	for d, err := range q.Deliveries(t.Context(), from, false) {
		require.NoError(t, err)
		all = append(all, d)
	}
	return all
}

func TestAQuorumFollowsWhileProcessesFail(t *testing.T) {
	b := startByzantine(t)
	b.handlers[3].Store(new(inventing(0, 1, -1)))
	b.handlers[2].Store(new(refusing(http.StatusServiceUnavailable, "busy")))
	b.Broadcast(1, []byte("0"))
	count := 0
	for d, err := range b.quorum(t, nil).Deliveries(t.Context(), tob.Position{}, true) {
		require.NoError(t, err)
		require.Equal(t, fmt.Sprint(count), string(d.Payload))
		if count++; count == 3 {
			break
		}
		if count == 2 { // Only p1 and p3 are left to confirm the next one.
			b.handlers[2].Store(nil)
			b.Stop(2)
		}
		b.Broadcast(1, fmt.Append(nil, count))
	}
}

// Only p1 has the last delivery when the reading begins, and the liar never ends its answer.
func TestAQuorumWaitsForTheConfirmationOfTheLastDelivery(t *testing.T) {
	b := startByzantine(t)
	b.AwaitDelivered(b.Broadcast(1, []byte("late")))
	b.handlers[3].Store(new(http.HandlerFunc(silent)))
	for i := 1; i <= 2; i++ {
		b.handlers[i].Store(new(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
			b.handlers[i].Store(nil)
		})))
	}
	require.Len(t, collect(t, b.quorum(t, nil), tob.Position{}), 1)
}

// otherCluster is a key whose signatures are not valid.
type otherCluster struct{ client.Key }

func (k otherCluster) Sign(statement []byte) process.Signature { return k.Key.Sign(statement[1:]) }

func TestAQuorumBelievesOnlyARefusalOfSeveral(t *testing.T) {
	b := startByzantine(t)
	b.handlers[0].Store(new(refusing(http.StatusConflict, "forgotten")))
	q := b.quorum(t, otherCluster{b.Signer(process.FirstClientKey)})
	c, err := q.NewClient(t.Context())
	require.NoError(t, err)
	_, err = q.BroadcastAs(t.Context(), tob.Broadcast{Client: c, Sequence: 1})
	var refused *client.RefusedError
	require.ErrorAs(t, err, &refused)
	require.Equal(t, "unsigned", refused.Status)
	require.False(t, client.MayBeDelivered(err))

	for i, status := range []string{"expired", "too large", "truncated"} {
		b.handlers[i+1].Store(new(refusing(http.StatusConflict, status)))
	}
	_, err = q.BroadcastAs(t.Context(), tob.Broadcast{Client: c, Sequence: 1})
	require.ErrorContains(t, err, "fewer than 2 processes have given the same answer")
	require.NotErrorAs(t, err, &refused)
	require.True(t, client.MayBeDelivered(err))
	require.False(t, client.Retryable(err))

	for i := range b.handlers {
		b.handlers[i].Store(new(refusing(http.StatusGone, "truncated")))
	}
	var errs []error
	for _, err := range q.Deliveries(t.Context(), tob.Position{}, true) {
		errs = append(errs, err)
	}
	require.Len(t, errs, 1)
	require.ErrorAs(t, errs[0], &refused)
	require.Equal(t, http.StatusGone, refused.Code)
}

func TestACallOfAQuorumAsksAgainUntilAnswersAgree(t *testing.T) {
	b := startByzantine(t)
	for i := range b.handlers {
		var asked atomic.Int32
		b.handlers[i].Store(new(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			if asked.Add(1) == 1 || i < 2 {
				_, _ = fmt.Fprint(w, i)
			} else {
				_, _ = fmt.Fprint(w, 42)
			}
		})))
	}
	q := b.quorum(t, nil)
	var answer int
	require.NoError(t, q.Call(t.Context(), http.MethodGet, "/count", nil, &answer))
	require.Equal(t, 42, answer)

	ended, cancel := context.WithCancel(t.Context())
	cancel()
	err := q.Call(ended, http.MethodGet, "/count", nil, &answer)
	require.ErrorIs(t, err, context.Canceled)
	require.Equal(t, 4, strings.Count(err.Error(), ": nothing"))
}

func TestMistakesInAQuorum(t *testing.T) {
	b := startByzantine(t)
	_, err := client.NewQuorum(b.clients[:3], 1, nil)
	require.ErrorContains(t, err, "name all processes")
	_, err = client.NewQuorum(append(slices.Clone(b.clients[:3]), b.clients[0]), 1, nil)
	require.ErrorContains(t, err, "is named twice")
	_, err = client.NewQuorum(b.clients, 1, b.Signer(1))
	require.ErrorContains(t, err, "expected that of a client")
	_, err = b.quorum(t, nil).NewClient(t.Context())
	require.ErrorIs(t, err, client.ErrNoKey)
	foreign := tob.Broadcast{Client: tob.Client{Process: 1000}}
	_, err = b.quorum(t, b.Signer(1001)).BroadcastAs(t.Context(), foreign)
	require.ErrorIs(t, err, client.ErrNoKey)
}

func TestOneProcessOfAByzantineCluster(t *testing.T) {
	b := startByzantine(t)
	_, err := b.clients[0].Broadcast(t.Context(), []byte("trusting"))
	require.NoError(t, err)
	name, err := b.clients[0].NewClient(t.Context())
	require.NoError(t, err)
	m := tob.Broadcast{Client: name, Sequence: 1}
	_, err = b.clients[1].BroadcastAs(t.Context(), m)
	require.ErrorContains(t, err, "answered 403: node: the message lacks a valid signature")
	_, err = b.clients[0].BroadcastAs(t.Context(), m)
	require.NoError(t, err)

	key := b.Signer(process.FirstClientKey)
	m.Client.Process = key.ID()
	s, err := b.clients[1].Stream(t.Context(), m.Client)
	require.NoError(t, err)
	defer s.Close()
	require.NoError(t, s.Send(1, nil))
	require.NoError(t, s.SendSigned(1, []byte("changed"), key.Sign(frame.Statement(m))))
	require.NoError(t, s.SendSigned(1, nil, key.Sign(frame.Statement(m))))
	require.NoError(t, s.CloseSend())
	for _, status := range []tob.Status{tob.Unsigned, tob.Unsigned, tob.Delivered} {
		a, err := s.Receive()
		require.NoError(t, err)
		require.Equal(t, status, a.Status)
	}
}
