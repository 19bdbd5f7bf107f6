package api

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/envelope"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

// clientIdle is after how many instances a silent client is forgotten.
const clientIdle = 16

// openNode starts a cluster of one process with a small limit on payloads.
func openNode(t testing.TB) *node.Node {
	t.Helper()
	return openCluster(t, 1).Node(1)
}

func openCluster(t testing.TB, processes int) *nodetest.Cluster {
	t.Helper()
	return nodetest.New(t, nodetest.Config{
		Processes: processes, Variant: "paxos",
		Configure: func(_ process.ID, c *node.Config) {
			c.Options.Limits.Payload, c.Options.Limits.ClientIdle = 1<<10, clientIdle
			c.Options.Limits.Window, c.Options.Limits.Ahead = 2, 4
		},
	})
}

// openLonely starts a process that knows no leader, because the only other process is down.
func openLonely(t testing.TB) *node.Node {
	t.Helper()
	c := openCluster(t, 2)
	c.Kill(2)
	c.Eventually(func() error {
		if leader := c.Node(1).Leader(); leader != 0 {
			return fmt.Errorf("the end of leader %v", leader)
		}
		return nil
	})
	return c.Node(1)
}

// do answers a request without a connection.
func do(n *node.Node, method, target, body string, headers ...string) *httptest.ResponseRecorder {
	r := httptest.NewRequest(method, target, strings.NewReader(body))
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}
	w := httptest.NewRecorder()
	New(n).ServeHTTP(w, r)
	return w
}

func newClient(t testing.TB, n *node.Node) string {
	t.Helper()
	var named struct{ Client string }
	w := do(n, http.MethodPost, "/v1/clients", "")
	require.Equal(t, http.StatusOK, w.Code)
	require.NoError(t, json.Unmarshal(w.Body.Bytes(), &named))
	_, err := tob.ParseClient(named.Client)
	require.NoError(t, err)
	return named.Client
}

func TestBroadcastAnswersWithThePosition(t *testing.T) {
	n := openNode(t)
	w := do(n, http.MethodPost, "/v1/broadcast", "a")
	require.Equal(t, http.StatusOK, w.Code)
	require.JSONEq(t, `{"instance":1,"offset":0}`, w.Body.String())
}

func TestARetryIsAnsweredAsBefore(t *testing.T) {
	n := openNode(t)
	client := newClient(t, n)
	send := func(sequence, body string) *httptest.ResponseRecorder {
		return do(n, http.MethodPost, "/v1/broadcast", body,
			"Paxon-Client", client, "Paxon-Sequence", sequence)
	}
	require.JSONEq(t, `{"instance":1,"offset":0}`, send("1", "a").Body.String())
	require.JSONEq(t, `{"instance":1,"offset":0}`, send("1", "a").Body.String())
	require.Equal(t, http.StatusOK, send("2", "b").Code)
	require.JSONEq(t, `{"instance":1,"offset":0}`, send("1", "a").Body.String())
	for _, sequence := range []string{"1", "2"} {
		w := send(sequence, "other")
		require.Equal(t, http.StatusConflict, w.Code)
		require.Contains(t, w.Body.String(), `"status":"taken","outcome":"not delivered"`)
	}
}

func TestAClientThatIsForgottenHasExpired(t *testing.T) {
	n := openNode(t)
	client := newClient(t, n)
	pay := func() *httptest.ResponseRecorder {
		return do(n, http.MethodPost, "/v1/broadcast", "b", "Paxon-Client", client, "Paxon-Sequence", "1")
	}
	require.Equal(t, http.StatusOK, pay().Code)
	for range 2 * clientIdle {
		require.Equal(t, http.StatusOK, do(n, http.MethodPost, "/v1/broadcast", "a").Code)
	}
	w := pay()
	require.Equal(t, http.StatusConflict, w.Code)
	require.Contains(t, w.Body.String(), `"status":"expired","outcome":"unknown"`)
	require.Contains(t, w.Body.String(), "whether it was delivered is not known: look for it before")
}

func TestMistakesAreAnswered(t *testing.T) {
	n := openNode(t)
	client := newClient(t, n)
	large := strings.Repeat("x", n.PayloadLimit()+1)
	named := func(client, sequence string) []string {
		return []string{"Paxon-Client", client, "Paxon-Sequence", sequence}
	}
	for _, test := range []struct {
		method, target, body string
		headers              []string
		code                 int
		says                 string
	}{
		{"POST", "/v1/broadcast", "a", []string{"Paxon-Client", client}, 400, "Paxon-Sequence"},
		{"POST", "/v1/broadcast", "a", []string{"Paxon-Sequence", "1"}, 400, "Paxon-Client"},
		{"POST", "/v1/broadcast", "a", named("me", "1"), 400, "p1.2.3.4"},
		{"POST", "/v1/broadcast", "a", named("p0.0.0.0", "1"), 400, "named"},
		{"POST", "/v1/broadcast", "a", named(client, "0"), 400, "1 for the first"},
		{"POST", "/v1/broadcast", "a", named(client, "-1"), 400, "1 for the first"},
		{"POST", "/v1/broadcast", large, nil, 413, "at most 1024"},
		{"POST", "/v1/stream", "", nil, 400, "Paxon-Client"},
		{"POST", "/v1/stream", "", []string{"Paxon-Client", client}, 415, "application/msgpack"},
		{"GET", "/v1/deliveries?from=x", "", nil, 400, "instance/offset"},
		{"GET", "/v1/deliveries?from=0/0", "", nil, 400, "at least 1"},
		{"GET", "/v1/deliveries?follow=perhaps", "", nil, 400, "true or false"},
		{"GET", "/v1/deliveries?form=1/0", "", nil, 400, "from and follow"},
		{"GET", "/v1/deliveries?from=1/0&from=2/0", "", nil, 400, "at most once"},
		{"POST", "/v1/broadcast?timeout=1", "a", nil, 400, "such as 500ms"},
		{"POST", "/v1/broadcast?timeout=0s", "a", nil, 400, "such as 500ms"},
		{"POST", "/v1/broadcast?timeout=11m", "a", nil, 400, "at most 10m"},
		{"GET", "/v1/broadcast", "", nil, 405, "expected POST"},
		{"PUT", "/v1/status", "", nil, 405, "expected GET, HEAD"},
		{"OPTIONS", "/v1/status", "", nil, 405, "expected GET, HEAD"},
		{"GET", "/v1/nothing", "", nil, 404, "/v1/broadcast"},
		{"GET", "/", "", nil, 404, "/v1/broadcast"},
	} {
		w := do(n, test.method, test.target, test.body, test.headers...)
		require.Equal(t, test.code, w.Code, "%s %s: %s", test.method, test.target, w.Body)
		require.Contains(t, w.Body.String(), test.says)
		require.Equal(t, "application/json", w.Header().Get("Content-Type"))
		var said envelope.Failure
		require.NoError(t, json.Unmarshal(w.Body.Bytes(), &said))
		require.NotEmpty(t, said.Status)
		require.Equal(t, test.code == http.StatusMethodNotAllowed, w.Header().Get("Allow") != "")
	}
}

// The error of a broadcast says whether its message is delivered.
func TestEachFaultOfABroadcastIsToldApart(t *testing.T) {
	n := openNode(t)
	lonely := openLonely(t)
	client := newClient(t, n)
	message := func(sequence string) []string {
		return []string{"Paxon-Client", client, "Paxon-Sequence", sequence}
	}
	closed := openNode(t)
	require.NoError(t, closed.Close())
	for _, test := range []struct {
		n       *node.Node
		headers []string
		code    int
		status  string
		outcome outcome
		says    string
	}{
		// The second message of a client waits for the first.
		{n, message("2"), 504, "timeout", unknown, "the same Paxon-Client and Paxon-Sequence"},
		{lonely, nil, 503, "no leader", notDelivered, "check whether enough processes run"},
		{closed, nil, 503, "closed", notDelivered, "another"},
	} {
		w := do(test.n, http.MethodPost, "/v1/broadcast?timeout=50ms", "a", test.headers...)
		require.Equal(t, test.code, w.Code)
		var said envelope.Failure
		require.NoError(t, json.Unmarshal(w.Body.Bytes(), &said))
		require.Equal(t, test.status, said.Status)
		require.Equal(t, test.outcome, outcome(said.Outcome))
		require.Contains(t, said.Error, test.says)
	}
	require.Equal(t, http.StatusOK, do(n, http.MethodPost, "/v1/broadcast", "a", message("1")...).Code)
	p := problemOf(lateError(tob.Broadcast{}, time.Second, false))
	require.Equal(t, http.StatusServiceUnavailable, p.code)
	require.Equal(t, "no leader", p.status)
	require.Equal(t, unknown, p.outcome)
	require.ErrorContains(t, p, "look for it in /v1/deliveries")
}

// Requests have the headers that browsers and other programs send.
func TestPagesOfOthersAreRefused(t *testing.T) {
	n := openNode(t)
	for _, header := range [][]string{{"Sec-Fetch-Site", "cross-site"}, {"Origin", "http://example.org"}} {
		w := do(n, http.MethodPost, "/v1/broadcast", "a", header...)
		require.Equal(t, http.StatusForbidden, w.Code)
		require.Contains(t, w.Body.String(), `"status":"forbidden","outcome":"not delivered"`)
		require.Equal(t, http.StatusOK, do(n, http.MethodGet, "/v1/status", "", header...).Code)
	}
	w := do(n, http.MethodPost, "/v1/broadcast", "a", "Sec-Fetch-Site", "same-origin")
	require.JSONEq(t, `{"instance":1,"offset":0}`, w.Body.String())
}

func TestTheManualHasEveryRoute(t *testing.T) {
	manual, err := os.ReadFile("../../docs/api.md")
	require.NoError(t, err)
	for _, r := range newAPI(openNode(t)).routes() {
		row := "| `" + r.method + " " + r.path + "` |"
		require.True(t, strings.Contains(string(manual), row), "docs/api.md lacks %s", row)
	}
}

func TestABodyOfUnknownLengthIsBounded(t *testing.T) {
	n := openNode(t)
	r := httptest.NewRequest(http.MethodPost, "/v1/broadcast",
		io.MultiReader(strings.NewReader(strings.Repeat("x", n.PayloadLimit()+1))))
	require.Equal(t, int64(-1), r.ContentLength)
	w := httptest.NewRecorder()
	New(n).ServeHTTP(w, r)
	require.Equal(t, http.StatusRequestEntityTooLarge, w.Code)
}

func TestStatusAndHealth(t *testing.T) {
	n := openLonely(t)
	w := do(n, http.MethodGet, "/v1/status", "")
	require.Equal(t, http.StatusOK, w.Code)
	var s map[string]any
	require.NoError(t, json.Unmarshal(w.Body.Bytes(), &s))
	for _, key := range []string{
		"process", "cluster", "variant", "incarnation", "leader", "epoch", "nextBatch", "delivered",
		"pending", "peers", "storage", "uptime",
	} {
		require.Contains(t, s, key)
	}
	require.Equal(t, "test", s["cluster"])
	require.InDelta(t, 0, s["leader"], 0, "one of two is no majority")
	require.Len(t, s["peers"], 1)
	w = do(n, http.MethodGet, "/healthz", "")
	require.Equal(t, http.StatusOK, w.Code)
	require.Equal(t, "ok\n", w.Body.String())
	w = do(n, http.MethodGet, "/readyz", "")
	require.Equal(t, http.StatusServiceUnavailable, w.Code)
	require.Contains(t, w.Body.String(), `"status":"no leader"`)

	alone := openNode(t)
	require.Equal(t, http.StatusOK, do(alone, http.MethodPost, "/v1/broadcast", "a").Code)
	w = do(alone, http.MethodGet, "/readyz", "")
	require.Equal(t, http.StatusOK, w.Code)
	require.JSONEq(t, `{"status":"ready","leader":1}`, w.Body.String())
}

func TestAClosedProcessIsUnavailable(t *testing.T) {
	n := openNode(t)
	require.NoError(t, n.Close())
	for _, request := range []string{
		"POST /v1/clients", "POST /v1/broadcast", "GET /v1/deliveries", "GET /v1/status", "GET /healthz",
		"GET /readyz",
	} {
		method, target, _ := strings.Cut(request, " ")
		require.Equal(t, http.StatusServiceUnavailable, do(n, method, target, "").Code, request)
	}
}

// serve serves the API of a node on a connection.
func serve(t testing.TB, n *node.Node) (url string) {
	t.Helper()
	l, err := Listen("127.0.0.1:0")
	require.NoError(t, err)
	s := newServer(newAPI(n), l, 1000)
	s.http.ErrorLog = newLog(failing{t})
	go s.run()
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
		defer cancel()
		http.DefaultClient.CloseIdleConnections()
		require.NoError(t, n.Close())
		require.NoError(t, s.Close(ctx))
	})
	return "http://" + s.Addr().String()
}

func newLog(w io.Writer) *log.Logger { return log.New(w, "", 0) }

// failing fails the test if the server logs anything, such as a panic.
type failing struct{ t testing.TB }

func (f failing) Write(line []byte) (int, error) {
	f.t.Errorf("the server logs: %s", line)
	return len(line), nil
}

func TestAnAddressInUseIsNamed(t *testing.T) {
	l, err := Listen("127.0.0.1:0")
	require.NoError(t, err)
	defer l.Close()
	_, err = Listen(l.Addr().String())
	var inUse *ListenError
	require.ErrorAs(t, err, &inUse)
	require.Equal(t, l.Addr().String(), inUse.Address)
}

func TestAWaitingFounderRefusesABroadcast(t *testing.T) {
	c := openCluster(t, 2)
	c.Stop()
	require.NoError(t, c.Files(1).RemoveAll("p1"))
	c.Start(1)
	n := c.Node(1)
	const reason, target = "it is not connected to p2", "/v1/broadcast?timeout=1ms"
	require.Contains(t, do(n, http.MethodGet, readyPath, "").Body.String(), reason)
	for _, headers := range [][]string{nil, {clientHeader, newClient(t, n), sequenceHeader, "1"}} {
		w := do(n, http.MethodPost, target, "a", headers...)
		require.Equal(t, http.StatusServiceUnavailable, w.Code)
		require.Contains(t, w.Body.String(), reason)
		require.Contains(t, w.Body.String(), `"outcome":"not delivered"`)
	}
}
