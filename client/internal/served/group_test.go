package served_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/internal/hidden"
	"paxon/node/api"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

// front is the API of a process, with faults.
type front struct {
	*client.Client
	frozen atomic.Bool
	looks  atomic.Int32 // Requests for the status.
	most   atomic.Int32 // Above 0, an answer with deliveries breaks off after so many bytes.
}

type faulty struct {
	http.ResponseWriter
	front   *front
	request *http.Request
	written int
}

func (w *faulty) Unwrap() http.ResponseWriter { return w.ResponseWriter }

func (w *faulty) Write(p []byte) (int, error) {
	if w.front.frozen.Load() {
		<-w.request.Context().Done()
		panic(http.ErrAbortHandler)
	}
	most := int(w.front.most.Load())
	if w.written += len(p); most == 0 || w.written <= most || w.request.URL.Path != "/v1/deliveries" {
		return w.ResponseWriter.Write(p)
	}
	_, _ = w.ResponseWriter.Write(p[:len(p)-(w.written-most)])
	_ = http.NewResponseController(w).Flush()
	panic(http.ErrAbortHandler)
}

func frontOf(t *testing.T, c *nodetest.Cluster, id process.ID) *front {
	t.Helper()
	f, h := &front{}, api.New(c.Node(id))
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/v1/status" {
			f.looks.Add(1)
		}
		h.ServeHTTP(&faulty{ResponseWriter: w, front: f, request: r}, r)
	}))
	t.Cleanup(s.Close)
	var err error
	f.Client, err = client.New(s.URL)
	require.NoError(t, err)
	return f
}

// shortQuiet lets a Group compare its processes all the time.
const shortQuiet = 5 * time.Millisecond

// setTimes replaces the times of a Group.
func setTimes(g *client.Group, quiet, patience time.Duration) {
	hidden.Set(g, struct{ Quiet, Patience time.Duration }{quiet, patience})
}

func groupOf(t *testing.T, patience time.Duration, fronts ...*front) (g *client.Group, notes chan error) {
	t.Helper()
	var all []*client.Client
	for _, f := range fronts {
		all = append(all, f.Client)
	}
	notes = make(chan error, 1000)
	g, err := client.NewGroup(all, func(err error) { notes <- err })
	require.NoError(t, err)
	setTimes(g, shortQuiet, patience)
	return g, notes
}

// texts reads payloads up to the one that is "end", or up to the end. It calls each after every one.
func texts(t *testing.T, all func(func(client.Delivery, error) bool), each func(string)) string {
	t.Helper()
	var got []string
	for d, err := range all {
		require.NoError(t, err)
		if got = append(got, string(d.Payload)); string(d.Payload) == "end" {
			break
		}
		each(string(d.Payload))
	}
	return strings.Join(got, " ")
}

func TestAGroupLeavesAProcessThatIsCutOffOrFrozen(t *testing.T) {
	t.Parallel()
	for _, frozen := range []bool{false, true} {
		c := nodetest.New(t, nodetest.Config{})
		bad, good := frontOf(t, c, 3), frontOf(t, c, 2)
		c.AwaitDelivered(c.Broadcast(1, []byte("a")))
		patience := map[bool]time.Duration{false: time.Minute, true: 100 * time.Millisecond}[frozen]
		g, notes := groupOf(t, patience, bad, good)
		require.Equal(t, "a b end", texts(t, g.Deliveries(t.Context(), tob.Position{}, true), func(s string) {
			if s != "a" {
				return
			}
			if bad.frozen.Store(frozen); !frozen {
				c.Isolate(3)
			}
			c.Broadcast(2, []byte("b"))
			c.Broadcast(2, []byte("end"))
		}))
		require.NotEmpty(t, notes)
		if !frozen {
			now := g.Deliveries(t.Context(), tob.Position{}, false)
			require.Equal(t, "a b end", texts(t, now, func(string) {}))
		}
	}
}

func TestAGroupGivesUpOnAFrozenProcess(t *testing.T) {
	t.Parallel()
	alone := frontOf(t, nodetest.New(t, nodetest.Config{Processes: 1}), 1)
	g, _ := groupOf(t, time.Minute, alone)
	alone.frozen.Store(true)
	setTimes(g, time.Millisecond, time.Millisecond)
	var last error
	for _, last = range g.Deliveries(t.Context(), tob.Position{}, false) {
		require.Error(t, last)
	}
	require.ErrorContains(t, last, "no status within")
}

func TestAnIdleGroupIsSilent(t *testing.T) {
	t.Parallel()
	c := nodetest.New(t, nodetest.Config{Processes: 1})
	c.Broadcast(1, []byte("a"))
	first, second := frontOf(t, c, 1), frontOf(t, c, 1)
	g, notes := groupOf(t, time.Minute, first, second)
	sent := make(chan error)
	go func() {
		for tick := time.Tick(time.Millisecond); second.looks.Load() < 5; {
			<-tick
		}
		_, err := c.Node(1).Broadcast(t.Context(), []byte("end"))
		sent <- err
	}()
	require.Equal(t, "a end", texts(t, g.Deliveries(t.Context(), tob.Position{}, true), func(string) {}))
	require.NoError(t, <-sent)
	require.Empty(t, notes)
}

func TestAClosedAnswerIsResumed(t *testing.T) {
	t.Parallel()
	c := nodetest.New(t, nodetest.Config{Processes: 1})
	var want []string
	for i := range 5 {
		want = append(want, fmt.Sprintf("%0100d", i))
		c.Broadcast(1, []byte(want[i]))
	}
	var fronts []*client.Client
	for range 4 {
		f := frontOf(t, c, 1)
		f.most.Store(400)
		fronts = append(fronts, f.Client)
	}
	q, err := client.NewQuorum(fronts, 1, nil)
	require.NoError(t, err)
	require.Equal(t, strings.Join(want, " "),
		texts(t, q.Deliveries(t.Context(), tob.Position{}, false), func(string) {}))

	// The call ends, although each message that is read brings another.
	got := texts(t, fronts[0].Deliveries(t.Context(), tob.Position{}, false), func(string) {
		want = append(want, fmt.Sprintf("%0100d", len(want)))
		c.Broadcast(1, []byte(want[len(want)-1]))
	})
	require.GreaterOrEqual(t, len(strings.Fields(got)), 5)
	require.Equal(t, want[:len(strings.Fields(got))], strings.Fields(got))

	c.Broadcast(1, []byte("end"))
	require.Equal(t, strings.Join(want, " ")+" end",
		texts(t, fronts[0].Deliveries(t.Context(), tob.Position{}, true), func(string) {}))
}
