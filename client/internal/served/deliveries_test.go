package served_test

import (
	"context"
	"iter"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/node"
	"paxon/node/api"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

// clientOf serves a handler.
func clientOf(t *testing.T, h http.HandlerFunc) *client.Client {
	t.Helper()
	s := httptest.NewServer(h)
	t.Cleanup(s.Close)
	c, err := client.New(s.URL)
	require.NoError(t, err)
	return c
}

// readAll returns the payloads of a read that ends, and its error.
func readAll(all iter.Seq2[client.Delivery, error]) (string, error) {
	var got []string
	for d, err := range all {
		if err != nil {
			return strings.Join(got, " "), err
		}
		got = append(got, string(d.Payload))
	}
	return strings.Join(got, " "), nil
}

// impatiently lets a request for deliveries wait for a quorum only briefly.
func impatiently(h http.Handler, w http.ResponseWriter, r *http.Request) {
	if r.URL.Path == "/v1/deliveries" {
		ctx, cancel := context.WithTimeout(r.Context(), time.Millisecond)
		defer cancel()
		r = r.WithContext(ctx)
	}
	h.ServeHTTP(w, r)
}

// cutOff returns a cluster whose p3 has the message a, and lacks b.
func cutOff(t *testing.T) *nodetest.Cluster {
	t.Helper()
	c := nodetest.New(t, nodetest.Config{})
	c.AwaitDelivered(c.Broadcast(1, []byte("a")))
	c.Isolate(3)
	c.Broadcast(1, []byte("b"))
	return c
}

func TestASurvivorGivesItsMessagesAndAnError(t *testing.T) {
	t.Parallel()
	h := api.New(cutOff(t).Node(3))
	c := clientOf(t, func(w http.ResponseWriter, r *http.Request) { impatiently(h, w, r) })
	g, _ := groupOf(t, time.Minute, &front{Client: c})
	dead := clientOf(t, func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) })
	amongDead, _ := groupOf(t, time.Minute, &front{Client: dead}, &front{Client: c}, &front{Client: dead})
	for _, all := range []iter.Seq2[client.Delivery, error]{
		c.Deliveries(t.Context(), tob.Position{}, false), g.Deliveries(t.Context(), tob.Position{}, false),
		amongDead.Deliveries(t.Context(), tob.Position{}, false),
	} {
		got, err := readAll(all)
		require.Equal(t, "a", got)
		require.ErrorContains(t, err, "has not caught up with a quorum")
	}
}

// The first answer breaks off for lack of a quorum. The status of the process is then no end for the rest.
func TestAResumedReadHasAllThatWasAcknowledged(t *testing.T) {
	t.Parallel()
	cluster := cutOff(t)
	h := api.New(cluster.Node(3))
	var reads atomic.Int32
	c := clientOf(t, func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/v1/deliveries" || reads.Add(1) == 1 {
			impatiently(h, w, r)
			return
		}
		cluster.Heal()
		h.ServeHTTP(w, r)
	})
	got, err := readAll(c.Deliveries(t.Context(), tob.Position{}, false))
	require.NoError(t, err)
	require.Equal(t, "a b", got)
}

func TestAClientReadsOnlyItsFirstCluster(t *testing.T) {
	t.Parallel()
	named := func(name, payload string) http.Handler {
		c := nodetest.New(t, nodetest.Config{
			Processes: 1, Configure: func(_ process.ID, c *node.Config) { c.Cluster = name },
		})
		c.Broadcast(1, []byte(payload))
		return api.New(c.Node(1))
	}
	for name, refusal := range map[string]string{"demo 2": `expected "demo"`, "demo": "orders"} {
		var behind atomic.Value
		behind.Store(named("demo", "old"))
		c := clientOf(t, func(w http.ResponseWriter, r *http.Request) {
			behind.Load().(http.Handler).ServeHTTP(w, r)
		})
		got, err := readAll(c.Deliveries(t.Context(), tob.Position{}, false))
		require.NoError(t, err)
		require.Equal(t, "old", got)

		behind.Store(named(name, "new"))
		for _, from := range []tob.Position{{}, {Instance: 1, Offset: 1}} { // Also from the start.
			got, err = readAll(c.Deliveries(t.Context(), from, false))
			require.ErrorContains(t, err, refusal)
			require.Empty(t, got)
		}
		_, err = c.Broadcast(t.Context(), []byte("sent"))
		require.NoError(t, err, "only the reads stay")
		got, err = readAll(c.Pinned(client.NewPin("")).Deliveries(t.Context(), tob.Position{}, false))
		require.NoError(t, err)
		require.Equal(t, "new sent", got)
	}
}

// hidingStatus is a process behind a proxy that refuses the requests for its status.
func hidingStatus(t *testing.T, n *node.Node) *front {
	t.Helper()
	h := api.New(n)
	return &front{Client: clientOf(t, func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/v1/status" {
			w.WriteHeader(http.StatusForbidden)
			return
		}
		h.ServeHTTP(w, r)
	})}
}

func TestAGroupJoinsNoTwoOrdersWithoutAStatus(t *testing.T) {
	t.Parallel()
	old, c := havingDelivered(t, "old", "old", "old"), havingDelivered(t, "new")
	g, _ := groupOf(t, time.Minute, hidingStatus(t, c.Node(1)), hidingStatus(t, old.Node(2)))
	requireOneOrder(t, g, true, func() { c.Stop() })
}

func TestAGroupMovesWithinItsClusterWithoutAStatus(t *testing.T) {
	t.Parallel()
	c := nodetest.New(t, nodetest.Config{})
	c.AwaitDelivered(c.Broadcast(1, []byte("a")))
	g, _ := groupOf(t, time.Minute, hidingStatus(t, c.Node(3)), hidingStatus(t, c.Node(2)))
	require.Equal(t, "a end", texts(t, g.Deliveries(t.Context(), tob.Position{}, true), func(string) {
		c.Stop(3)
		c.Broadcast(1, []byte("end"))
	}))
}
