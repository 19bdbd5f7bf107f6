package calls_test

import (
	"context"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/http/httptrace"
	"testing"

	"paxon/client"
	"paxon/node/api"
	"paxon/node/nodetest"
	"paxon/process"
)

// recorder keeps an answer back. The handler of a stream still controls the connection.
type recorder struct {
	*httptest.ResponseRecorder
	connection http.ResponseWriter
}

func (r recorder) Unwrap() http.ResponseWriter { return r.connection }

// withholding carries out each request, and never completes its answer. The context of the trial ends then.
func (tr *trial) withholding(test context.Context, next http.Handler) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		answer := recorder{httptest.NewRecorder(), w}
		next.ServeHTTP(answer, r)
		if tr.moment == inAnswer {
			maps.Copy(w.Header(), answer.Header())
			_, _ = w.Write(answer.Body.Next(1)) // The client may have gone.
			_ = http.NewResponseController(w).Flush()
		} else {
			tr.cancel()
		}
		<-test.Done()
	}
}

// sceneOverHTTP gives each trial a server of its own, so no trial gets the late request of another.
func sceneOverHTTP(t *testing.T, object func(*client.Client) any) scene {
	t.Helper()
	c := nodetest.New(t, nodetest.Config{Processes: 1})
	c.Broadcast(1, nil)
	n := c.Node(1)
	handler := api.New(n)
	return scene{
		prepare: func(tr *trial) (any, []any) {
			server := httptest.NewServer(tr.withholding(t.Context(), handler))
			t.Cleanup(server.Close)
			to := must(client.New(server.URL))
			t.Cleanup(to.Close)
			tr.ctx = httptrace.WithClientTrace(tr.ctx, &httptrace.ClientTrace{
				GotFirstResponseByte: func() { go tr.cancel() },
			})
			return object(to), append(tr.message(n), http.MethodGet, "/v1/status")
		},
		interrupt: func(_ *trial, call func()) { call() },
		effects:   func(tr *trial) int { return deliveries(t.Context(), n, tr.mark) },
	}
}

func openClient(t *testing.T) scene {
	t.Helper()
	return sceneOverHTTP(t, func(c *client.Client) any { return c })
}

func openGroup(t *testing.T) scene {
	t.Helper()
	return sceneOverHTTP(t, func(c *client.Client) any {
		return must(client.NewGroup([]*client.Client{c}, nil))
	})
}

// anyKey signs for a cluster that checks no signature.
type anyKey struct{}

func (anyKey) ID() process.ID                { return process.FirstClientKey }
func (anyKey) Sign([]byte) process.Signature { return make([]byte, 64) }

func openQuorum(t *testing.T) scene {
	t.Helper()
	return sceneOverHTTP(t, func(c *client.Client) any {
		return must(client.NewQuorum([]*client.Client{c}, 0, anyKey{}))
	})
}
