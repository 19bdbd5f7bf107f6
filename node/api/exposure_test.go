package api

import (
	"context"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/node"
)

// statusAt returns the status of a GET that arrives at an IP address, under a name.
func statusAt(h http.Handler, ip, name, path string) int {
	at := &net.TCPAddr{IP: net.ParseIP(ip), Port: 7201}
	ctx := context.WithValue(context.Background(), http.LocalAddrContextKey, at)
	r, w := httptest.NewRequestWithContext(ctx, http.MethodGet, path, http.NoBody), httptest.NewRecorder()
	r.Host = name
	r.Header.Set("Authorization", "Bearer token")
	h.ServeHTTP(w, r)
	return w.Code
}

func TestA7WithoutCredentialsOnlyThisMachineIsServed(t *testing.T) {
	const inner, outer, proxy = "127.0.0.1", "192.0.2.1", "proxy.example.com"
	requests := [][2]string{
		{inner, "localhost:7201"},
		{inner, proxy},
		{inner, "example.org"},
		{outer, outer},
		{outer, "example.org"},
	}
	trusted := []string{node.TrustClients}
	for name, c := range map[string]struct {
		trusted, hosts, tokens []string
		want                   []int
	}{
		"default":           {want: []int{200, 403, 403, 403, 403}},
		"links":             {trusted: []string{node.TrustLinks}, want: []int{200, 403, 403, 403, 403}},
		"hosts":             {hosts: []string{proxy}, want: []int{200, 200, 403, 403, 403}},
		"trusted":           {trusted: trusted, want: []int{200, 200, 200, 200, 200}},
		"trusted and hosts": {trusted: trusted, hosts: []string{proxy}, want: []int{200, 200, 403, 200, 403}},
		"token":             {tokens: []string{"token"}, want: []int{200, 200, 200, 200, 200}},
		"trusted and token": {trusted: trusted, tokens: []string{"x"}, want: []int{401, 401, 401, 401, 401}},
	} {
		n := openWith(t, func(config *node.Config) {
			config.TrustedNetwork, config.APIHosts, config.APITokens = c.trusted, c.hosts, c.tokens
		})
		own := Guard(n, http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
		for _, h := range []http.Handler{New(n), own} {
			for i, r := range requests {
				assert.Equal(t, c.want[i], statusAt(h, r[0], r[1], "/v1/log"), "%s: %v", name, r)
				assert.Equal(t, http.StatusOK, statusAt(h, r[0], r[1], readyPath), "%s: %v", name, r)
			}
		}
	}
}

func TestAServerThatRefusesAllClientsIsNotReady(t *testing.T) {
	l, err := Listen("127.0.0.1:0")
	require.NoError(t, err)
	s := Serve(openWith(t, func(*node.Config) {}), l)
	require.Equal(t, http.StatusForbidden, statusAt(s.http.Handler, "192.0.2.1", "p1", readyPath))
	require.Equal(t, http.StatusOK, statusAt(s.http.Handler, "192.0.2.1", "p1", healthPath))
	require.Equal(t, http.StatusOK, statusAt(s.http.Handler, "127.0.0.1", "example.org", readyPath))
	require.NoError(t, s.Close(t.Context()))
}
