package api

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/envelope"
	"paxon/node/nodetest"
	"paxon/process"
)

const (
	finished = "/v1/deliveries?follow=false"
	payloadA = `"payload":"YQ=="`
)

func TestAFinishedReadHasAllThatWasAcknowledged(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{})
		c.Delay(1, 3, 5*time.Millisecond)
		c.Delay(2, 3, 5*time.Millisecond)
		c.Broadcast(1, []byte("a"))
		require.Contains(t, do(c.Node(3), http.MethodGet, finished, "").Body.String(), payloadA)
	})
}

func TestAReadWithoutAQuorumDoesNotFinish(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{})
		c.AwaitDelivered(c.Broadcast(1, []byte("a")))
		c.Stop(1, 2)

		w := httptest.NewRecorder()
		require.PanicsWithValue(t, http.ErrAbortHandler, func() {
			New(c.Node(3)).ServeHTTP(w, httptest.NewRequest(http.MethodGet, finished, nil))
		})
		require.Contains(t, w.Body.String(), payloadA, "a survivor gives what it has")

		w = do(c.Node(3), http.MethodGet, finished+"&from=1/1", "")
		require.Equal(t, http.StatusServiceUnavailable, w.Code)
		require.Contains(t, w.Body.String(), `"status":"no quorum"`)
	})
}

func TestAnOriginIsShort(t *testing.T) {
	known := map[process.ID]string{1000: string(make([]byte, 5000))}
	for p := range process.ID(500) {
		known[p+1] = "a directory"
	}
	var origin envelope.Origin
	require.NoError(t, json.Unmarshal([]byte(originOf(7, known, 0)), &origin))
	require.Len(t, origin.Directories, 1+originPeers)
	require.Contains(t, origin.Directories, origin.Process)
	require.Contains(t, origin.Directories, process.ID(500))
	require.NotContains(t, origin.Directories, process.ID(1000))
}
