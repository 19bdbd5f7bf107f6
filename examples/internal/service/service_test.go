package service

import (
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node"
)

func TestTheOperatorGetsOnlyItsOwnPaths(t *testing.T) {
	routes := Routes{"POST /words": func(*http.Request) (any, error) { return 1, nil }}
	operator := http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(http.StatusTeapot)
	})
	for path, want := range map[string]int{
		"/words":     http.StatusMethodNotAllowed,
		"/unknown":   http.StatusNotFound,
		"/v1/backup": http.StatusTeapot,
		"/metrics":   http.StatusTeapot,
		"/readyz":    http.StatusTeapot,
	} {
		answer := httptest.NewRecorder()
		beside(routes.handler(), operator).ServeHTTP(answer, httptest.NewRequest(http.MethodGet, path, nil))
		require.Equal(t, want, answer.Code, path)
	}
}

// parse reads the flags, and a configuration with more keys.
func parse(t *testing.T, keys string, flags ...string) (Arguments, error) {
	t.Helper()
	dir := t.TempDir()
	file := filepath.Join(dir, "node.yaml")
	text := "cluster: a\nprocess: 1\npeers: {1: '127.0.0.1:7101'}\nlog: error\nautoInit: true\n" +
		"dir: " + dir + "/data\n" + keys
	require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
	return Parse(append(flags, file))
}

const (
	inner = "api: 127.0.0.1:7201\n"
	outer = "api: 192.0.2.1:7201\n"
	token = "apiTokens: [a-token-for-the-operator]\n"
)

func TestRoutesWithoutATokenDoNotStartBeyondLoopback(t *testing.T) {
	_, err := parse(t, outer+token)
	require.ErrorContains(t, err, "-token-for-all")
	require.ErrorContains(t, err, "trustedNetwork")
	_, err = parse(t, outer+token, "-token-for-all")
	require.NoError(t, err)
	_, err = parse(t, outer+token+"trustedNetwork: [clients]\n")
	require.NoError(t, err)
	_, err = parse(t, inner, "-token-for-all")
	require.ErrorContains(t, err, "apiTokenFile")
}

func TestTheProgramsRoutesNeedTheTokenOnlyWithTheFlag(t *testing.T) {
	args, err := parse(t, inner+token)
	require.NoError(t, err)
	args.Config.Listener, err = new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	require.NoError(t, err)
	n, err := node.Open(args.Config)
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, n.Close()) })
	routes := Routes{"POST /words": func(*http.Request) (any, error) { return 1, nil }}
	for forAll, want := range map[bool]int{false: http.StatusOK, true: http.StatusUnauthorized} {
		args.TokenForAll = forAll
		answer := httptest.NewRecorder()
		args.guard(n, routes.handler()).ServeHTTP(answer, httptest.NewRequest(http.MethodPost, "/words", nil))
		require.Equal(t, want, answer.Code)
	}
}
