package clientcmd

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/api"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

// forgetful is a process that remembers one client, with a sender.
type forgetful struct {
	t      *testing.T
	node   *node.Node
	routes http.Handler
	sender *sender
	// before, if set, runs before the process gets a request.
	before atomic.Pointer[func(r *http.Request)]
}

func newForgetful(t *testing.T, o Send) *forgetful {
	t.Helper()
	f := &forgetful{t: t}
	f.node = nodetest.New(t, nodetest.Config{
		Processes: 1,
		Configure: func(_ process.ID, c *node.Config) { c.Options.Limits.Clients = 1 },
	}).Node(1)
	f.routes = api.New(f.node)
	var to []string
	for range 2 {
		server := httptest.NewServer(f)
		t.Cleanup(server.Close)
		to = append(to, server.URL)
	}
	o.Attempts = 1
	o.Timeout = time.Minute
	aim(t, &o.Connection, to)
	var err error
	f.sender, err = o.sender(t.Logf)
	require.NoError(t, err)
	return f
}

func (f *forgetful) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if before := f.before.Load(); before != nil {
		(*before)(r)
	}
	f.routes.ServeHTTP(w, r)
}

// intercept calls a function before each of the next requests with messages.
func (f *forgetful) intercept(requests int32, do func(r *http.Request)) {
	var seen atomic.Int32
	f.before.Store(new(func(r *http.Request) {
		if r.Header.Get("Paxon-Client") != "" && seen.Add(1) <= requests {
			do(r)
		}
	}))
}

// expire makes the process forget all clients so far, by empty messages of new ones.
func (f *forgetful) expire() {
	for range 2 {
		other, err := f.node.NewClient(f.t.Context())
		assert.NoError(f.t, err)
		_, err = f.node.BroadcastAs(f.t.Context(), tob.Broadcast{Client: other, Sequence: 1})
		assert.NoError(f.t, err)
	}
}

// serveUnanswered delivers the messages of a request, and leaves the request to be served again.
func (f *forgetful) serveUnanswered(r *http.Request) {
	body, err := io.ReadAll(r.Body)
	assert.NoError(f.t, err)
	r.Body = io.NopCloser(bytes.NewReader(body))
	f.routes.ServeHTTP(unanswered{httptest.NewRecorder()}, r)
	r.Body = io.NopCloser(bytes.NewReader(body))
}

// send sends lines that come without a pause, however slow the test is.
func (f *forgetful) send(text string) error {
	f.sender.answered = time.Now().Add(time.Hour)
	return f.sender.lines(f.t.Context(), strings.NewReader(text), io.Discard)
}

// delivered returns the lines of the sender that are delivered.
func (f *forgetful) delivered() string {
	var text strings.Builder
	for d, err := range f.sender.processes[1].Deliveries(f.t.Context(), tob.Position{}, false) {
		require.NoError(f.t, err)
		if len(d.Payload) > 0 {
			fmt.Fprintf(&text, "%s\n", d.Payload)
		}
	}
	return text.String()
}

func numberedLines(count int) string {
	var text strings.Builder
	for i := range count {
		fmt.Fprintf(&text, "%03d\n", i)
	}
	return text.String()
}

func TestASenderOutlivesItsClients(t *testing.T) {
	for _, text := range []string{numberedLines(1), numberedLines(2 * fewestStreamed)} {
		const expiries = mostRenewals + 2
		f := newForgetful(t, Send{})
		for range expiries {
			f.intercept(1, func(*http.Request) { f.expire() })
			require.NoError(t, f.send(text))
		}
		require.Equal(t, strings.Repeat(text, expiries), f.delivered())
	}
}

// The instances of a pause may be truncated. The first process goes down during this one.
func TestASenderDoesNotReadTheDeliveriesOfAPause(t *testing.T) {
	f := newForgetful(t, Send{})
	require.NoError(t, f.send("first\n"))
	f.expire()
	next, err := f.node.NewClient(t.Context())
	require.NoError(t, err)
	var from atomic.Value
	f.before.Store(new(func(r *http.Request) {
		if "http://"+r.Host == f.sender.processes[0].BaseURL() {
			panic(http.ErrAbortHandler)
		}
		if r.URL.Path == "/v1/deliveries" {
			from.Store(r.URL.Query().Get("from"))
		}
	}))
	f.sender.answered = time.Time{}
	burst := numberedLines(2 * fewestStreamed)
	require.NoError(t, f.sender.lines(t.Context(), strings.NewReader(burst), io.Discard))
	require.Equal(t, tob.Position{Instance: next.Born}.String(), from.Load())
	require.Equal(t, "first\n"+burst, f.delivered())
}

func TestAClientThatIsServedAndForgottenInOneRequestIsNotRenewed(t *testing.T) {
	for _, text := range []string{numberedLines(1), numberedLines(fewestStreamed)} {
		f := newForgetful(t, Send{})
		require.NoError(t, f.send("first\n"))
		f.intercept(1, func(r *http.Request) {
			f.serveUnanswered(r)
			f.expire()
		})
		require.ErrorContains(t, f.send(text), node.ErrExpired.Error())
		require.Equal(t, "first\n"+text, f.delivered())
	}
}

func TestARetryThatExpiresFails(t *testing.T) {
	for _, text := range []string{numberedLines(1), numberedLines(fewestStreamed)} {
		f := newForgetful(t, Send{})
		require.NoError(t, f.send("first\n"))
		f.intercept(1, func(r *http.Request) {
			_, _ = io.Copy(io.Discard, r.Body)
			f.expire()
			panic(http.ErrAbortHandler)
		})
		require.ErrorContains(t, f.send(text), node.ErrExpired.Error())
		require.Equal(t, "first\n", f.delivered())
	}
}

func TestAGivenClientIsNotRenewed(t *testing.T) {
	f := newForgetful(t, Send{Client: "p1.1.99.1", Sequence: 1})
	f.expire()
	require.ErrorContains(t, f.send("line\n"), node.ErrExpired.Error())
	require.Empty(t, f.delivered())
}

func TestASenderGivesUpIfEachClientExpires(t *testing.T) {
	f := newForgetful(t, Send{})
	f.intercept(mostRenewals+1, func(*http.Request) { f.expire() })
	require.ErrorContains(t, f.send("line\n"), node.ErrExpired.Error())
	require.Empty(t, f.delivered())
}
