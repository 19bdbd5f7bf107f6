package api

import (
	"context"
	"io"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// Readers take all connections that a server with room for eight serves.
func TestTooManyConnectionsAreTold(t *testing.T) {
	n := openNode(t)
	l, err := Listen("127.0.0.1:0")
	require.NoError(t, err)
	s := newServer(newAPI(n), l, 8)
	go s.run()
	url := "http://" + s.Addr().String()
	defer func() {
		require.NoError(t, n.Close())
		require.NoError(t, s.Close(context.Background()))
	}()
	get := func(path string) *http.Response {
		// Each has a connection of its own, which stays open between requests.
		client := &http.Client{Transport: &http.Transport{}}
		response, err := client.Get(url + path)
		require.NoError(t, err)
		t.Cleanup(func() {
			_ = response.Body.Close() // It was only read.
			client.CloseIdleConnections()
		})
		return response
	}
	for range 20 {
		response := get("/v1/status")
		_, err := io.Copy(io.Discard, response.Body)
		require.NoError(t, err)
		require.Equal(t, http.StatusOK, response.StatusCode, "connections without a request make room")
	}
	for range 6 {
		// A closed connection makes room once the server has noticed it.
		require.Eventually(t, func() bool { return get("/v1/deliveries").StatusCode == http.StatusOK },
			10*time.Second, time.Millisecond)
	}
	for range 20 {
		response := get("/v1/deliveries")
		require.Equal(t, http.StatusServiceUnavailable, response.StatusCode)
		text, err := io.ReadAll(response.Body)
		require.NoError(t, err)
		require.Contains(t, string(text), "more than 6 connections")
		require.Equal(t, http.StatusOK, get("/healthz").StatusCode, "who looks after the process is answered")
	}
}
