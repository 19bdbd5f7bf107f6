//go:build long

package served_test

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/internal/lookup/lookuptest"
	"paxon/node/nodetest"
	"paxon/tob"
)

func TestAGroupLeavesADeadNameAndDoesNotReturnToIt(t *testing.T) {
	t.Parallel()
	c := nodetest.New(t, nodetest.Config{Processes: 1})
	c.Broadcast(1, []byte("end"))
	dead, err := client.New(lookuptest.DeadURL)
	require.NoError(t, err)
	g, notes := groupOf(t, time.Minute, &front{Client: dead}, frontOf(t, c, 1))
	setTimes(g, time.Hour, time.Minute)
	ctx, lookups := lookuptest.DeadNames(t)
	for range 2 {
		require.Equal(t, "end", texts(t, g.Deliveries(ctx, tob.Position{}, true), nil))
	}
	require.EqualValues(t, 1, lookups.Load())
	require.Len(t, notes, 1)
	note := <-notes
	require.ErrorContains(t, note, "another process has answered")
	require.True(t, client.Retryable(note))
}

func TestAGroupPrefersASlowProcessToOneThatIsNotReady(t *testing.T) {
	t.Parallel()
	c := nodetest.New(t, nodetest.Config{Processes: 1})
	c.Broadcast(1, []byte("end"))
	live := frontOf(t, c, 1)
	status, err := live.Status(t.Context())
	require.NoError(t, err)
	status.Ready = false
	status.Leader = 0
	ctx, url := lookuptest.Slow(t, live.BaseURL())
	slow, err := client.New(url)
	require.NoError(t, err)
	leaderless := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/v1/status" {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
		_ = json.NewEncoder(w).Encode(status) // The client may have left.
	}))
	t.Cleanup(leaderless.Close)
	other, err := client.New(leaderless.URL)
	require.NoError(t, err)
	g, notes := groupOf(t, time.Minute, &front{Client: slow}, &front{Client: other})
	setTimes(g, time.Hour, time.Minute)
	require.Equal(t, "end", texts(t, g.Deliveries(ctx, tob.Position{}, true), nil))
	require.Empty(t, notes)
}
