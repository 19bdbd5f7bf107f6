package clientcmd

import (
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

	"paxon/client"
	"paxon/node/api"
	"paxon/node/nodetest"
)

func refuseWith(w http.ResponseWriter, code int, status string) {
	w.WriteHeader(code)
	_, _ = fmt.Fprintf(w, `{"error":"refused","status":%q,"outcome":"not delivered"}`, status)
}

// losingThenRefusing starts a process, and returns its URL twice. The process carries out the first POST to
// the path, and loses the answer. It refuses each later POST.
func losingThenRefusing(t *testing.T, path string, code int, status string) []string {
	t.Helper()
	routes := api.New(nodetest.New(t, nodetest.Config{Processes: 1}).Node(1))
	var lost atomic.Bool
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		posts := r.Method == http.MethodPost
		switch {
		case posts && lost.Load():
			refuseWith(w, code, status)
		case posts && r.URL.Path == path:
			routes.ServeHTTP(unanswered{httptest.NewRecorder()}, r)
			lost.Store(true)
			panic(http.ErrAbortHandler)
		default:
			routes.ServeHTTP(w, r)
		}
	}))
	t.Cleanup(server.Close)
	return []string{server.URL, server.URL}
}

func TestARefusalHidesNoLostAnswer(t *testing.T) {
	for path, want := range map[string]struct {
		advice    string
		delivered int
	}{
		"/v1/broadcast": {`the message may be delivered: .* --client \S+ --sequence 1 `, 1},
		"/v1/stream":    {`messages \d+ to 40 may be delivered: .* --client \S+ --sequence \d+ `, 40},
	} {
		to := losingThenRefusing(t, path, http.StatusUnauthorized, "unauthorized")
		_, err := sendLines(t, to, strings.Repeat("pay\n", 40))
		require.ErrorContains(t, err, "answered 401")
		assert.Regexp(t, want.advice, err.Error())
		assert.Len(t, strings.Fields(positionsAt(t, to)), want.delivered)
	}
}

func TestAFinalRefusalGetsNoFlagsForARetry(t *testing.T) {
	for status, code := range map[string]int{
		"too large": http.StatusRequestEntityTooLarge, "expired": http.StatusConflict,
	} {
		_, err := sendLines(t, losingThenRefusing(t, "/v1/broadcast", code, status), "pay\n")
		require.True(t, refusedAs(err, status), err)
		assert.NotContains(t, err.Error(), "--sequence")
	}
}

func TestTheUncertainRefusalOfAQuorumKeepsItsReason(t *testing.T) {
	refused := &client.RefusedError{Code: http.StatusUnauthorized, Outcome: "unknown"}
	assert.ErrorContains(t, Advise(brief(refused)), "see --token-file")
}

func TestARejectedEditHidesNoLostAnswer(t *testing.T) {
	m := &Members{Format: "text", Timeout: time.Minute}
	aim(t, &m.Connection, losingThenRefusing(t, "/v1/members", http.StatusConflict, "rejected"))
	edit := client.Edit{Limits: client.Limits{Clients: 5000}}
	err := m.Edit(t.Context(), io.Discard, io.Discard, edit)
	require.ErrorContains(t, err, "refused: one attempt has an unknown outcome")

	err = m.Edit(t.Context(), io.Discard, io.Discard, edit)
	require.EqualError(t, err, "refused")
}
