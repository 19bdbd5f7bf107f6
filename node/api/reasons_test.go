package api

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/hidden"
	"paxon/internal/lasting"
	"paxon/node"
	"paxon/node/metrics"
	"paxon/node/nodetest"
	"paxon/node/secure"
	"paxon/node/secure/securetest"
)

// read returns the code and the body of the answer to a GET request. The token may be empty.
func read(h http.Handler, path, token string) (int, string) {
	r, w := httptest.NewRequest(http.MethodGet, path, http.NoBody), httptest.NewRecorder()
	if token != "" {
		r.Header.Set("Authorization", "Bearer "+token)
	}
	h.ServeHTTP(w, r)
	return w.Code, w.Body.String()
}

func TestOnlyAClientWithCredentialsSeesReasons(t *testing.T) {
	public := Access{Tokens: []string{"token"}, PublicReads: true}
	for name, k := range map[string]struct {
		access Access
		token  string
		advice string // Empty if the client sees the reasons.
	}{
		"no token":                     {public, "", "send a valid token to see more"},
		"a wrong token":                {public, "other", "send a valid token to see more"},
		"the token":                    {public, "token", ""},
		"a server without credentials": {Access{}, "", ""},
		"hidden reasons":               {Access{HideReasons: true}, "", ": see its log"},
	} {
		t.Run(name, func(t *testing.T) {
			c := nodetest.New(t, nodetest.Config{Processes: 1})
			n := c.Node(1)
			h := NewMonitor(metrics.OfNode(n), k.access)
			shows := func(path string, want int) string {
				code, body := read(h, path, k.token)
				require.Equal(t, want, code, path)
				require.Equal(t, k.advice == "", strings.Contains(body, "hunter2"), "%s: %s", path, body)
				require.Contains(t, body, k.advice, path)
				return body
			}
			hidden.Get(n).Warnings.Set(lasting.Snapshot, "the value hunter2 is refused")
			require.Contains(t, shows("/v1/status", http.StatusOK), `"warnings":{"snapshot":"`)
			_, scrape := read(h, "/metrics", k.token)
			require.Contains(t, scrape, `paxon_warning{kind="snapshot",process="p1"} 1`)
			require.NotContains(t, scrape, "hunter2")

			n.Fail(errors.New("Apply has panicked at the value hunter2"))
			require.Error(t, c.AwaitEnd(1))
			for _, path := range []string{"/v1/status", healthPath, readyPath} {
				require.Contains(t, shows(path, http.StatusServiceUnavailable), `"status":"failed"`)
			}
		})
	}
}

func TestAClientCertificateShowsTheTextsOfWarnings(t *testing.T) {
	ca := securetest.New(t)
	l, err := Listen("127.0.0.1:0")
	require.NoError(t, err)
	n := openWith(t, func(*node.Config) {})
	s := ServeMonitor(metrics.OfNode(n), l, Access{TLS: ca.Process("test", 1), PublicReads: true})
	hidden.Get(n).Warnings.Set(lasting.Snapshot, "the value hunter2 is refused")
	url := "https://" + s.Addr().String() + "/v1/status"
	known := tlsFor(t, ca.Client())
	require.Contains(t, fetch(t, known, http.MethodGet, url, ""), "hunter2")
	stranger := tlsFor(t, secure.Files{CA: ca.Client().CA})
	require.Contains(t, fetch(t, stranger, http.MethodGet, url, ""),
		`"snapshot":"it has a warning of the kind snapshot: send a valid client certificate`)
	require.NoError(t, s.Close(t.Context()))
}

func TestAStrangerSeesThatAProcessWasClosed(t *testing.T) {
	n := openWith(t, func(c *node.Config) { c.APITokens = []string{"token"} })
	h := New(n)
	require.NoError(t, n.Close())
	_, body := read(h, healthPath, "")
	require.Contains(t, body, node.ErrClosed.Error())
}

func TestALongFailureIsOneBoundedLine(t *testing.T) {
	c := nodetest.New(t, nodetest.Config{Processes: 1})
	h := New(c.Node(1))
	c.Node(1).Fail(errors.New("reason" + strings.Repeat("\nentry", 1000) + ": advice"))
	require.Error(t, c.AwaitEnd(1))
	for _, path := range []string{"/v1/status", healthPath, readyPath} {
		_, body := read(h, path, "")
		require.Less(t, len(body), 2100, path)
		require.Regexp(t, `reason entry [^\\]*: advice"`, body, path)
	}
}
