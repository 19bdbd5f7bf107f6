package served_test

import (
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/node/api"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

// havingDelivered returns a new cluster. All such clusters have one name.
func havingDelivered(t *testing.T, payloads ...string) *nodetest.Cluster {
	t.Helper()
	c := nodetest.New(t, nodetest.Config{Processes: 2})
	for _, p := range payloads {
		c.AwaitDelivered(c.Broadcast(1, []byte(p)))
	}
	return c
}

// begunGroup returns a Group that has read a message from its first process. Before that message it has no
// order, and rightly leaves a slow process for any other that has delivered more.
func begunGroup(t *testing.T, fronts ...*front) *client.Group {
	t.Helper()
	g, _ := groupOf(t, time.Minute, fronts...)
	setTimes(g, time.Hour, time.Minute)
	for _, err := range g.Deliveries(t.Context(), tob.Position{}, true) {
		require.NoError(t, err)
		break
	}
	setTimes(g, shortQuiet, time.Minute)
	return g
}

// requireOneOrder reads one message, calls then, and expects the error of two orders.
func requireOneOrder(t *testing.T, g *client.Group, follow bool, then func()) {
	t.Helper()
	var last error
	for d, err := range g.Deliveries(t.Context(), tob.Position{}, follow) {
		if last = err; err == nil {
			require.Equal(t, "new", string(d.Payload))
			then()
		}
	}
	require.ErrorIs(t, last, client.ErrTwoOrders)
}

func TestAGroupJoinsNoTwoOrders(t *testing.T) {
	t.Parallel()
	old, c := havingDelivered(t, "old", "old", "old"), havingDelivered(t, "new")
	g, _ := groupOf(t, time.Minute, frontOf(t, c, 1), frontOf(t, old, 2))
	setTimes(g, time.Hour, time.Minute) // See begunGroup.
	requireOneOrder(t, g, false, func() {})
	setTimes(g, shortQuiet, time.Minute)
	requireOneOrder(t, g, true, func() { c.Stop() })
}

func TestAGroupJoinsNoTwoOrdersBehindOneAddress(t *testing.T) {
	t.Parallel()
	var behind atomic.Value
	behind.Store(api.New(havingDelivered(t, "new").Node(1)))
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		behind.Load().(http.Handler).ServeHTTP(w, r)
	}))
	t.Cleanup(s.Close)
	c, err := client.New(s.URL)
	require.NoError(t, err)
	g, _ := groupOf(t, time.Minute, &front{Client: c})
	requireOneOrder(t, g, true, func() {
		behind.Store(api.New(havingDelivered(t, "old", "old", "old").Node(1)))
		s.CloseClientConnections()
	})
}

// failingStatus is the API of p1. It asks fails at each request for the status.
func failingStatus(t *testing.T, c *nodetest.Cluster, fails func() bool) (*front, *httptest.Server) {
	t.Helper()
	h := api.New(c.Node(1))
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/v1/status" && fails() {
			w.WriteHeader(http.StatusServiceUnavailable)
			return
		}
		h.ServeHTTP(w, r)
	}))
	t.Cleanup(s.Close)
	own, err := client.New(s.URL)
	require.NoError(t, err)
	return &front{Client: own}, s
}

// Without follow, a Group reads from a process that has given its status only once.
func TestAGroupKnowsItsOrderByTheFirstStatus(t *testing.T) {
	t.Parallel()
	old, c := havingDelivered(t, "old", "old", "old"), havingDelivered(t, "new")
	var asked atomic.Bool
	first, _ := failingStatus(t, c, func() bool { return asked.Swap(true) })
	g, _ := groupOf(t, time.Minute, first, frontOf(t, old, 2))
	setTimes(g, time.Hour, time.Minute) // See begunGroup.
	requireOneOrder(t, g, false, func() {})
}

// An answer breaks off after one message. The process gives the rest, but no longer its status.
func TestAGroupRemembersItsOrderAfterAFailedStatus(t *testing.T) {
	t.Parallel()
	old, c := havingDelivered(t, "old", "old", "old"), havingDelivered(t, "new")
	var failing atomic.Bool
	first, s := failingStatus(t, c, failing.Load)
	g := begunGroup(t, first, frontOf(t, old, 2))
	requireOneOrder(t, g, true, func() {
		failing.Store(true)
		s.CloseClientConnections()
		c.Broadcast(1, []byte("new"))
	})
}

func TestAGroupFailsOverPastALeftover(t *testing.T) {
	t.Parallel()
	old, c := havingDelivered(t, "old", "old", "old"), nodetest.New(t, nodetest.Config{})
	c.AwaitDelivered(c.Broadcast(1, []byte("a")))
	g := begunGroup(t, frontOf(t, c, 3), frontOf(t, old, 2), frontOf(t, c, 1))
	require.Equal(t, "a end", texts(t, g.Deliveries(t.Context(), tob.Position{}, true), func(s string) {
		require.Equal(t, "a", s)
		c.Stop(3)
		c.Broadcast(1, []byte("end"))
	}))
}

func TestWhichStatusesAreOfOneOrder(t *testing.T) {
	type seen = map[process.ID]string
	first := client.Status{Process: 1, Directories: seen{1: "a", 2: "b", 3: "c"}}
	differs := []client.Peer{{ID: 1, Differs: client.Interval{First: 1, Last: 1}}}
	for name, x := range map[string]struct {
		other client.Status
		one   bool
	}{
		"an earlier build":       {client.Status{Process: 2}, true},
		"a newcomer":             {client.Status{Process: 4, Directories: seen{4: "d", 2: "b"}}, true},
		"it has met a wiped p3":  {client.Status{Process: 2, Directories: seen{2: "b", 3: "x"}}, true},
		"a wiped peer":           {client.Status{Process: 2, Directories: seen{2: "x"}}, false},
		"a newcomer of another":  {client.Status{Process: 4, Directories: seen{4: "d", 2: "x"}}, false},
		"it has another history": {client.Status{Process: 2, Peers: differs}, false},
	} {
		require.Equal(t, x.one, first.CheckOrder(x.other) == nil, name)
		require.Equal(t, x.one, x.other.CheckOrder(first) == nil, name)
	}
}
