package clientcmd

import (
	"errors"
	"fmt"
	"io"
	"math"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/cli"
	"paxon/node"
	"paxon/node/api"
	"paxon/node/nodetest"
	"paxon/tob"
)

// rerun is a process, and a client that sends from sequence 1 again and again.
type rerun struct {
	node     *node.Node
	to       []string
	name     tob.Client
	requests atomic.Int64
}

// newRerun starts the process. A function may answer requests in its place, and reports whether it has.
func newRerun(t *testing.T, instead func(http.ResponseWriter, *http.Request) bool) *rerun {
	t.Helper()
	n := nodetest.New(t, nodetest.Config{Processes: 1}).Node(1)
	name, err := n.NewClient(t.Context())
	require.NoError(t, err)
	r, routes := &rerun{node: n, name: name}, api.New(n)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		r.requests.Add(1)
		if instead == nil || !instead(w, request) {
			routes.ServeHTTP(w, request)
		}
	}))
	t.Cleanup(server.Close)
	r.to = []string{server.URL}
	return r
}

func (r *rerun) send(t *testing.T, text string) (printed string, err error) {
	t.Helper()
	var out strings.Builder
	o := &Send{Attempts: 1, Timeout: time.Minute, Client: r.name.String(), Sequence: 1}
	aim(t, &o.Connection, r.to)
	err = o.Lines(t.Context(), strings.NewReader(text), &out, t.Logf)
	return out.String(), err
}

func linesOfDay(day string, from, to int) string {
	var text strings.Builder
	for i := from; i < to; i++ {
		fmt.Fprintf(&text, "%s %03d\n", day, i)
	}
	return text.String()
}

func TestNoLineIsDeliveredBehindATakenOne(t *testing.T) {
	var sending atomic.Bool
	hideDeliveries := func(w http.ResponseWriter, r *http.Request) bool {
		hidden := r.URL.Path == "/v1/deliveries" && sending.Load()
		if hidden {
			w.WriteHeader(http.StatusForbidden)
		}
		return hidden
	}
	for name, instead := range map[string]func(http.ResponseWriter, *http.Request) bool{
		"with deliveries": nil, "without": hideDeliveries,
	} {
		t.Run(name, func(t *testing.T) {
			r := newRerun(t, instead)
			first, err := r.send(t, linesOfDay("mon", 0, 10))
			require.NoError(t, err)
			for _, same := range []int{0, 1, 5, 9} {
				sending.Store(true)
				printed, err := r.send(t, linesOfDay("mon", 0, same)+linesOfDay("tue", same, 40))
				sending.Store(false)
				require.ErrorContains(t, err, fmt.Sprintf("message %d of client %v", same+1, r.name))
				require.ErrorContains(t, err, "as a new client")
				require.Equal(t, strings.Fields(first)[:same], strings.Fields(printed))
				require.Equal(t, first, positionsAt(t, r.to))
			}
		})
	}
}

func TestARepeatedRunPrintsItsPositionsInFewRequests(t *testing.T) {
	r := newRerun(t, nil)
	first, err := r.send(t, linesOfDay("mon", 0, 200))
	require.NoError(t, err)
	second, err := r.send(t, linesOfDay("mon", 0, 400))
	require.NoError(t, err)
	require.Less(t, r.requests.Load(), int64(20))
	require.True(t, strings.HasPrefix(second, first))
	require.Len(t, strings.Fields(second), 400)
	require.Equal(t, second, positionsAt(t, r.to))
}

// The earlier run has ten lines, and others have sent 12 MiB since.
func TestAResumedRunSkipsTheMessagesOfOthers(t *testing.T) {
	var skipped atomic.Bool
	r := newRerun(t, func(_ http.ResponseWriter, r *http.Request) bool {
		if r.URL.Query().Get("from") == fmt.Sprint(math.MaxInt64, "/0") {
			skipped.Store(true)
		}
		return false
	})
	_, err := r.send(t, linesOfDay("mon", 0, 5))
	require.NoError(t, err)
	for range 12 {
		_, err := r.node.Broadcast(t.Context(), make([]byte, 1<<20))
		require.NoError(t, err)
	}
	first, err := r.send(t, linesOfDay("mon", 0, 10))
	require.NoError(t, err)
	require.True(t, skipped.Load(), "the read has ended early")

	printed, err := r.send(t, linesOfDay("mon", 0, 7)+linesOfDay("tue", 7, 40))
	require.ErrorContains(t, err, fmt.Sprintf("message 8 of client %v", r.name))
	require.Equal(t, strings.Fields(first)[:7], strings.Fields(printed))
	printed, err = r.send(t, linesOfDay("mon", 0, 40))
	require.NoError(t, err, "no line behind the taken one is delivered")
	require.True(t, strings.HasPrefix(printed, first))
}

func TestFreshLinesShareAStreamWithoutTheDeliveries(t *testing.T) {
	r := newRerun(t, func(w http.ResponseWriter, r *http.Request) bool {
		hidden := r.Method == http.MethodGet
		if hidden {
			w.WriteHeader(http.StatusForbidden)
		}
		return hidden
	})
	printed, err := r.send(t, linesOfDay("mon", 0, 200))
	require.NoError(t, err)
	require.Len(t, strings.Fields(printed), 200)
	require.Less(t, r.requests.Load(), int64(10))
}

// forget answers as a process that cannot compare the messages up to a sequence, and reports whether it has.
func forget(w http.ResponseWriter, r *http.Request, upTo uint64) bool {
	sequence, err := strconv.ParseUint(r.Header.Get("Paxon-Sequence"), 10, 64)
	if err != nil || sequence > upTo {
		return false
	}
	w.WriteHeader(http.StatusConflict)
	_, _ = io.WriteString(w, `{"error":"gone","status":"forgotten","outcome":"unknown"}`)
	return true
}

func TestALineThatCannotBeComparedFailsTheCommand(t *testing.T) {
	const unsure = "of these sequences before"
	for name, c := range map[string]struct {
		forgotten    uint64
		input, error string
	}{
		"the same lines":       {9, linesOfDay("mon", 0, 10), unsure},
		"and more":             {9, linesOfDay("mon", 0, 30), unsure},
		"the same last line":   {9, linesOfDay("tue", 0, 9) + linesOfDay("mon", 9, 10), unsure},
		"other lines":          {9, linesOfDay("tue", 0, 30), "as a new client"},
		"fewer lines":          {9, linesOfDay("mon", 0, 9), unsure},
		"only new lines match": {10, linesOfDay("tue", 0, 30), unsure},
	} {
		t.Run(name, func(t *testing.T) {
			var upTo atomic.Uint64
			r := newRerun(t, func(w http.ResponseWriter, r *http.Request) bool {
				return forget(w, r, upTo.Load())
			})
			_, err := r.send(t, linesOfDay("mon", 0, 10))
			require.NoError(t, err)
			upTo.Store(c.forgotten)
			printed, err := r.send(t, c.input)
			require.EqualValues(t, c.forgotten, strings.Count(printed, usedBefore))
			require.ErrorContains(t, err, c.error)
			special, ok := errors.AsType[*cli.StatusError](err)
			require.Equal(t, c.error == unsure, ok && special.Status == 3)
		})
	}
}

func TestARetryLeavesAProcessWithoutAHistory(t *testing.T) {
	r := newRerun(t, nil)
	first, err := r.send(t, linesOfDay("mon", 0, 10))
	require.NoError(t, err)
	proposer := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !forget(w, r, 9) { // One answer serves for a status, a new client and the last message.
			_, _ = io.WriteString(w, `{"process":2,"noHistory":true,"client":"p2.1.1.9","instance":2}`)
		}
	}))
	defer proposer.Close()

	r.to = []string{proposer.URL, r.to[0]}
	second, err := r.send(t, linesOfDay("mon", 0, 10))
	require.NoError(t, err)
	require.Equal(t, first, second)

	r.to = r.to[:1]
	_, err = r.send(t, linesOfDay("tue", 0, 10))
	require.ErrorContains(t, err, "has used 9 of these sequences before", "its last position proves nothing")
}
