package api

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/metrics"
)

// statusAt returns the status of a GET that arrives at an IP address, under a name.
func statusAt(h http.Handler, ip, name, path string) int {
	return answerAt(h, nil, ip, name, path).Code
}

// answerAt returns the answer to such a GET. The state is nil without TLS.
func answerAt(h http.Handler, state *tls.ConnectionState, ip, name, path string) *httptest.ResponseRecorder {
	at := &net.TCPAddr{IP: net.ParseIP(ip), Port: 7201}
	ctx := context.WithValue(context.Background(), http.LocalAddrContextKey, at)
	r, w := httptest.NewRequestWithContext(ctx, http.MethodGet, path, http.NoBody), httptest.NewRecorder()
	r.Host, r.TLS = name, state
	r.Header.Set("Authorization", "Bearer token")
	h.ServeHTTP(w, r)
	return w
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
				assert.Equal(t, http.StatusOK, statusAt(h, r[0], r[1], healthPath), "%s: %v", name, r)
				ready := http.StatusOK
				if r[0] == outer && c.want[3] == http.StatusForbidden { // Even its own address is refused.
					ready = http.StatusForbidden
				}
				assert.Equal(t, ready, statusAt(h, r[0], r[1], readyPath), "%s: %v", name, r)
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

func TestOnlyAMonitorIsReadyWhereItRefusesAllClients(t *testing.T) {
	n := openWith(t, func(*node.Config) {})
	refused := answerAt(New(n), nil, "192.0.2.1", "p1", readyPath)
	require.Equal(t, http.StatusForbidden, refused.Code)
	require.Contains(t, refused.Body.String(), "trustedNetwork")
	monitor := NewMonitor(metrics.OfNode(n), Access{})
	require.Equal(t, http.StatusOK, statusAt(monitor, "192.0.2.1", "p1", readyPath))
}

func TestACertificateThatTheProgramHasVerifiedIsACredential(t *testing.T) {
	h := New(openWith(t, func(*node.Config) {}))
	chain := []*x509.Certificate{{}}
	shown := &tls.ConnectionState{PeerCertificates: chain}
	verified := &tls.ConnectionState{PeerCertificates: chain, VerifiedChains: [][]*x509.Certificate{chain}}
	for _, path := range []string{"/v1/log", readyPath} {
		assert.Equal(t, http.StatusOK, answerAt(h, verified, "192.0.2.1", "example.org", path).Code, path)
		assert.Equal(t, http.StatusForbidden, answerAt(h, shown, "192.0.2.1", "example.org", path).Code, path)
	}
	h = New(openWith(t, func(c *node.Config) { c.APITokens = []string{"other"} }))
	require.Equal(t, http.StatusUnauthorized, answerAt(h, verified, "192.0.2.1", "p1", "/v1/log").Code)
}

func TestHTTPSIsServedUnderAnyName(t *testing.T) {
	h := New(openWith(t, func(*node.Config) {}))
	answer := answerAt(h, &tls.ConnectionState{}, "127.0.0.1", "example.com", "/v1/log")
	require.Equal(t, http.StatusOK, answer.Code)
}

func TestOpenRoutesTakeNoTokenAndStayOnThisMachine(t *testing.T) {
	n := openWith(t, func(c *node.Config) { c.APITokens = []string{"other"} })
	h := GuardOpen(n, http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	assert.Equal(t, http.StatusOK, statusAt(h, "127.0.0.1", "localhost", "/words"))
	assert.Equal(t, http.StatusForbidden, statusAt(h, "127.0.0.1", "example.org", "/words"))
	assert.Equal(t, http.StatusForbidden, statusAt(h, "192.0.2.1", "p1", "/words"))
}
