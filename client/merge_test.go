package client

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/vmihailenco/msgpack/v5"

	"paxon/tob"
)

// staged is a process without a socket. It has one message at each of two positions.
type staged struct {
	name, restoredName string        // Empty for no name.
	after              time.Duration // The time of each answer.
	code               int           // Of a refusal, or 0.
	restored           chan struct{} // Once closed, the process has the other name and the second message.
}

func (s staged) RoundTrip(r *http.Request) (*http.Response, error) {
	select {
	case <-time.After(s.after):
	case <-r.Context().Done():
		return nil, r.Context().Err()
	}
	w, name, instance, breaks := httptest.NewRecorder(), s.name, 1, s.restored
	select {
	case <-s.restored:
		name, instance, breaks = s.restoredName, 2, nil
	default:
	}
	var err error
	switch {
	case s.code != 0:
		w.WriteHeader(s.code)
	case strings.HasSuffix(r.URL.Path, "/status"):
		_, err = w.WriteString("{}")
	default:
		w.Header().Set(headerCluster, name)
		err = msgpack.NewEncoder(w).Encode([]any{instance, 0, "p1.1.1.1", instance, []byte("m")})
		response := w.Result()
		response.Body = io.NopCloser(io.MultiReader(response.Body, idle{r.Context().Done(), breaks}))
		return response, err
	}
	return w.Result(), err
}

// idle is the rest of an answer that has nothing more to tell.
type idle struct{ ends, breaks <-chan struct{} }

func (i idle) Read([]byte) (int, error) {
	select {
	case <-i.ends:
	case <-i.breaks:
	}
	return 0, io.EOF
}

// readStaged follows four processes, which are restored after the first delivery. It stops at the second.
func readStaged(t *testing.T, pin *Pin, processes [4]staged) (delivered int, err error) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		restored := make(chan struct{})
		restore := sync.OnceFunc(func() { close(restored) })
		var clients []*Client
		for i, p := range processes {
			p.restored = restored
			address := fmt.Sprint("http://p", i)
			c := &Client{base: address, target: address, http: &http.Client{Transport: p}}
			clients = append(clients, c.Pinned(pin))
		}
		q, wrong := NewQuorum(clients, 1, nil)
		require.NoError(t, wrong)
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		for from := (tob.Position{}); delivered < 2 && (err == nil || Retryable(err)) && ctx.Err() == nil; {
			var d Delivery
			for d, err = range q.Deliveries(ctx, from, true) {
				break
			}
			if err == nil {
				from, delivered = d.Next(), delivered+1
				restore()
			}
		}
	})
	return delivered, err
}

func TestALiarCannotHideARestore(t *testing.T) {
	quick := staged{name: "old", restoredName: "new", after: time.Millisecond}
	slow := staged{name: "old", restoredName: "new", after: time.Second}
	for _, told := range [][2]string{{"", ""}, {"lie", "lie"}, {"new", "old"}} {
		liar := staged{name: told[0], restoredName: told[1]}
		pin := NewPin("")
		delivered, err := readStaged(t, pin, [4]staged{liar, quick, slow, slow})
		require.Equal(t, 1, delivered)
		require.Equal(t, "old", pin.Cluster())
		var refused *RefusedError
		require.ErrorAs(t, err, &refused)
		require.Equal(t, OtherCluster, refused.Status)
	}
}

func TestAQuorumReadsProcessesThatTellNoName(t *testing.T) {
	named, nameless := staged{name: "a", restoredName: "a"}, staged{after: time.Second}
	down := staged{code: http.StatusServiceUnavailable}
	for _, processes := range [][4]staged{
		{nameless, nameless, nameless, down},
		{named, nameless, nameless, down},
		{named, named, nameless, down},
	} {
		delivered, err := readStaged(t, NewPin(""), processes)
		require.NoError(t, err)
		require.Equal(t, 2, delivered)
	}
}

func TestAQuorumReportsNoTruncationWhileOthersAreDown(t *testing.T) {
	gone, down := staged{code: http.StatusGone}, staged{code: http.StatusServiceUnavailable}
	_, err := readStaged(t, nil, [4]staged{gone, gone, down, down})
	var refused *RefusedError
	require.ErrorAs(t, err, new(*NoQuorumError))
	require.NotErrorAs(t, err, &refused)

	_, err = readStaged(t, nil, [4]staged{gone, gone, down, {code: http.StatusGone, after: time.Second}})
	require.ErrorAs(t, err, &refused)
	require.Equal(t, http.StatusGone, refused.Code)
}
