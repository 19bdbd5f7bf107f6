package client_test

import (
	"crypto/tls"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/client"
)

func TestThePasswordOfAURLIsSentAndNeverShown(t *testing.T) {
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, password, _ := r.BasicAuth(); password != "hunter2" || r.URL.Path != "/healthz" {
			w.WriteHeader(http.StatusUnauthorized)
		}
	}))
	defer proxy.Close()
	address := strings.Replace(proxy.URL, "://", "://ada:hunter2@", 1)
	c, err := client.New(address)
	require.NoError(t, err)
	defer c.Close()
	require.NoError(t, c.Healthy(t.Context()))
	assert.Equal(t, strings.Replace(address, "hunter2", "xxxxx", 1), c.BaseURL())

	_, plain := client.NewWith(address, client.Options{TLS: &tls.Config{}})
	failures := []error{plain, c.Ready(t.Context()), c.Call(t.Context(), http.MethodGet, "/%", nil, nil)}
	proxy.Close()
	failures = append(failures, c.Healthy(t.Context()))
	for _, malformed := range []string{
		"ada:hunter2@a", "redis://:hunter2@a", "http://ada:hunter2/@a", "http://ada:hunter2@a?b",
		"http://ada:hunter2@", "http://ada:hunter2%@a",
	} {
		_, err := client.New(malformed)
		failures = append(failures, err)
	}
	for _, err := range failures {
		require.ErrorContains(t, err, ":xxxxx@")
		assert.NotContains(t, err.Error(), "hunter2")
	}
}
