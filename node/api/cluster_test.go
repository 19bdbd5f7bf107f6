package api

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/metrics"
)

func TestA8ARequestForAnotherClusterHasNoEffect(t *testing.T) {
	n := openWith(t, func(c *node.Config) { c.Cluster = "my 100% ü" })
	w := do(n, http.MethodPost, broadcastPath, "lost", clusterHeader, "old")
	require.Equal(t, http.StatusPreconditionFailed, w.Code)
	require.Contains(t, w.Body.String(), `"status":"other cluster","outcome":"not delivered"`)
	require.Equal(t, "my%20100%25%20%C3%BC", w.Header().Get(clusterHeader))
	for _, name := range []string{"", "my 100% ü", w.Header().Get(clusterHeader)} {
		w := do(n, http.MethodGet, "/v1/deliveries?follow=false", "", clusterHeader, name)
		require.Equal(t, http.StatusOK, w.Code)
		require.Empty(t, w.Body.String())
	}
	require.Empty(t, do(n, http.MethodGet, healthPath, "").Header().Get(clusterHeader))
}

func TestA8AMonitorComparesTheName(t *testing.T) {
	n := openWith(t, func(c *node.Config) { c.Cluster = "new" })
	h := NewMonitor(metrics.OfNode(n), Access{Tokens: []string{"secret"}})
	for _, c := range []struct {
		token, expected, told string
		code                  int
	}{
		{"secret", "new", "new", http.StatusOK},
		{"secret", "old", "new", http.StatusPreconditionFailed},
		{"wrong", "old", "", http.StatusUnauthorized},
	} {
		w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, "/v1/log", http.NoBody)
		r.Header.Set("Authorization", "Bearer "+c.token)
		r.Header.Set(clusterHeader, c.expected)
		h.ServeHTTP(w, r)
		require.Equal(t, c.code, w.Code)
		require.Equal(t, c.told, w.Header().Get(clusterHeader))
	}
}

func TestAnAddressHasNoControlCharacters(t *testing.T) {
	n := openNode(t)
	for _, address := range []string{`a\u001b[2J:7101`, `unix:/tmp/a\nb`, `a\u009b:7101`} {
		w := do(n, http.MethodPost, "/v1/members", `{"learn":[2],"addresses":{"2":"`+address+`"}}`)
		require.Contains(t, w.Body.String(), "expected no control character")
	}
}
