package api

import (
	"bufio"
	"crypto/tls"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/sirupsen/logrus"
	logtest "github.com/sirupsen/logrus/hooks/test"
	"github.com/stretchr/testify/require"

	"paxon/internal/hidden"
	"paxon/node"
	"paxon/node/metrics"
	"paxon/node/nodetest"
	"paxon/node/secure"
	"paxon/node/secure/securetest"
	"paxon/process"
)

// openWith starts a cluster of one process that leads.
func openWith(t testing.TB, configure func(*node.Config)) *node.Node {
	t.Helper()
	c := nodetest.New(t, nodetest.Config{
		Processes: 1, Configure: func(_ process.ID, c *node.Config) { configure(c) },
	})
	c.AwaitLeader()
	_, err := c.Node(1).Status(t.Context()) // After it, the leader is in the log too.
	require.NoError(t, err)
	return c.Node(1)
}

func tlsFor(t *testing.T, files secure.Files) *tls.Config {
	t.Helper()
	config, err := files.Client("127.0.0.1", nil)
	require.NoError(t, err)
	return config
}

// fetch makes a request on a connection of its own, and returns the code and the body, or else the error.
func fetch(t *testing.T, config *tls.Config, method, url, body string) string {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), method, url, strings.NewReader(body))
	require.NoError(t, err)
	client := http.Client{Transport: &http.Transport{TLSClientConfig: config, DisableKeepAlives: true}}
	response, err := client.Do(r)
	if err != nil {
		return err.Error()
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	require.NoError(t, err)
	return fmt.Sprint(response.StatusCode, " ", string(text))
}

func TestA7EveryRouteButTheProbesNeedsAToken(t *testing.T) {
	n := openWith(t, func(c *node.Config) { c.APITokens = []string{"first", "second"} })
	for _, r := range newAPI(n).routes() {
		for _, header := range []string{"", "Bearer", "Bearer ", "Bearer firs", "Bearer first x", "first"} {
			w := do(n, r.method, r.path, "", "Authorization", header)
			if r.path == healthPath || r.path == readyPath {
				require.Equal(t, http.StatusOK, w.Code, r.path)
				continue
			}
			require.Equal(t, http.StatusUnauthorized, w.Code, "%s with %q", r.path, header)
			require.Contains(t, w.Header().Get("WWW-Authenticate"), "Bearer")
		}
	}
	require.Contains(t, do(n, http.MethodPost, broadcastPath, "a").Body.String(),
		`"status":"unauthorized","outcome":"not delivered"`)
	for _, path := range []string{"/healthz/../v1/status", "/healthz/", "/nothing"} {
		require.Equal(t, http.StatusUnauthorized, do(n, http.MethodGet, path, "").Code, path)
	}
	for i, header := range []string{"Bearer first", "bearer  second"} {
		w := do(n, http.MethodPost, broadcastPath, "a", "Authorization", header)
		require.JSONEq(t, fmt.Sprintf(`{"instance":%d,"offset":0}`, i+1), w.Body.String())
	}
}

func TestTokensChangeWithTheirFile(t *testing.T) {
	path := filepath.Join(t.TempDir(), "tokens")
	require.NoError(t, os.WriteFile(path, []byte("\uFEFFold\r\n"), 0o600))
	n := openWith(t, func(c *node.Config) { c.APITokenFile = path })
	h := New(n)
	code := func(token string) int {
		r, w := httptest.NewRequest(http.MethodGet, "/v1/log", http.NoBody), httptest.NewRecorder()
		r.Header.Set("Authorization", "Bearer "+token)
		h.ServeHTTP(w, r)
		return w.Code
	}
	require.Equal(t, []int{200, 401}, []int{code("old"), code("new")})
	require.NoError(t, os.WriteFile(path, []byte("new\n"), 0o600))
	require.Equal(t, []int{401, 200}, []int{code("old"), code("new")})

	require.NoError(t, os.Remove(path))
	h = New(n)
	require.Equal(t, []int{503, 503}, []int{code("new"), code("")}, "a server without its file admits none")
}

func TestA7ClientCertificates(t *testing.T) {
	ca := securetest.New(t)
	n := openWith(t, func(c *node.Config) { c.APITLS = ca.Process("test", 1) })
	plain := serve(t, n)
	own := strings.Replace(plain, "http", "https", 1)

	// A program's own server, which takes any certificate.
	lax := httptest.NewUnstartedServer(New(n))
	files := n.Config().APITLS
	pair, err := tls.LoadX509KeyPair(files.Cert, files.Key)
	require.NoError(t, err)
	lax.TLS = &tls.Config{Certificates: []tls.Certificate{pair}, ClientAuth: tls.RequestClientCert}
	lax.StartTLS()
	defer lax.Close()

	foreign := securetest.New(t).Client()
	foreign.CA = files.CA
	known, none := tlsFor(t, ca.Client()), tlsFor(t, secure.Files{CA: files.CA})
	for _, url := range []string{own, lax.URL} {
		require.Regexp(t, `^200 {"instance"`, fetch(t, known, http.MethodPost, url+broadcastPath, "a"))
		require.Regexp(t, `^403 .*no client certificate.*"not delivered"`,
			fetch(t, none, http.MethodPost, url+broadcastPath, "a"))
		require.Regexp(t, `^403 .*unknown authority`,
			fetch(t, tlsFor(t, foreign), http.MethodGet, url+"/metrics", ""))
		require.Equal(t, "200 ok\n", fetch(t, none, http.MethodGet, url+healthPath, ""), "a probe has none")
	}
	require.Regexp(t, `^400 .*expected https://.*"tls required"`,
		fetch(t, nil, http.MethodGet, plain+healthPath, ""))
	require.Equal(t, http.StatusBadRequest, do(n, http.MethodPost, broadcastPath, "a").Code)

	scraped := fetch(t, known, http.MethodGet, own+"/metrics", "")
	require.Contains(t, scraped, `paxon_api_errors_total{process="p1",status="certificate required"} 2`)
	require.Contains(t, scraped,
		fmt.Sprintf(`paxon_certificate_expiry_timestamp_seconds{key="apiTLS",process="p1"} %g`,
			float64(ca.Until.Unix())))
}

func TestAnAnswerWithTLSIsBrokenOffVisibly(t *testing.T) {
	ca := securetest.New(t)
	n := openWith(t, func(c *node.Config) { c.APITLS = ca.Process("test", 1) })
	conn, err := tls.Dial("tcp", strings.TrimPrefix(serve(t, n), "http://"), tlsFor(t, ca.Client()))
	require.NoError(t, err)
	defer conn.Close()
	_, err = fmt.Fprint(conn, "GET /v1/deliveries HTTP/1.0\r\n\r\n")
	require.NoError(t, err)
	response, err := http.ReadResponse(bufio.NewReader(conn), nil)
	require.NoError(t, err)
	require.NoError(t, n.Close())
	_, err = io.ReadAll(response.Body)
	require.Error(t, err, "A4")
}

func TestTheServerLogsThroughTheProcess(t *testing.T) {
	log, lines := logtest.NewNullLogger()
	n := openWith(t, func(c *node.Config) { c.Logger = log })
	l, err := Listen("127.0.0.1:0")
	require.NoError(t, err)
	s := Serve(n, l)
	require.Contains(t, fetch(t, nil, http.MethodGet, "https://"+l.Addr().String()+healthPath, ""),
		http.ErrSchemeMismatch.Error())
	hidden.Get(n).Lines.Drain()
	require.ErrorContains(t, lines.LastEntry().Data[logrus.ErrorKey].(error), "this server has none")
	s.http.ErrorLog.Print("http: a line")
	hidden.Get(n).Lines.Drain()
	require.Equal(t, "http: a line", lines.LastEntry().Message)
	require.Equal(t, "p1", lines.LastEntry().Data["process"])
	require.NoError(t, s.Close(t.Context()))
}

func TestAMonitorWithPublicReadsGuardsChanges(t *testing.T) {
	l, err := Listen("127.0.0.1:0")
	require.NoError(t, err)
	n := openWith(t, func(*node.Config) {})
	s := ServeMonitor(metrics.OfNode(n), l, Access{Tokens: []string{"secret"}, PublicReads: true})
	url := "http://" + s.Addr().String()
	require.Regexp(t, `(?s)^200 .*\npaxon_api_connections{process="p1"} 1\n`,
		fetch(t, nil, http.MethodGet, url+"/metrics", ""))
	require.Regexp(t, `^200 .*"ready":true`, fetch(t, nil, http.MethodGet, url+"/v1/status", ""))
	require.Regexp(t, `^401 `, fetch(t, nil, http.MethodPut, url+"/v1/log", "trace"))
	require.Regexp(t, `^404 `, fetch(t, nil, http.MethodGet, url+"/v1/deliveries", ""))
	require.NoError(t, s.Close(t.Context()))
}

// FuzzAuthorization admits only a header that has the token.
func FuzzAuthorization(f *testing.F) {
	h := New(openWith(f, func(c *node.Config) { c.APITokens = []string{"secret"} }))
	f.Add("Bearer secret")
	f.Add("Basic c2VjcmV0")
	f.Fuzz(func(t *testing.T, header string) {
		r, w := httptest.NewRequest(http.MethodGet, "/v1/log", http.NoBody), httptest.NewRecorder()
		r.Header.Set("Authorization", header)
		h.ServeHTTP(w, r)
		if w.Code != http.StatusUnauthorized {
			words := strings.Fields(header)
			require.Len(t, words, 2)
			require.Equal(t, "secret", words[1])
		}
	})
}
