package host_test

import (
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	redigo "github.com/gomodule/redigo/redis"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/redistest"
	"paxon/internal/ports"
	"paxon/kv/host"
	"paxon/node/secure/securetest"
	"paxon/process"
)

// patience is a time limit that a busy machine does not reach.
const patience = time.Minute

// TestExposed runs each engine with TLS, a file of passwords and metrics.
func TestExposed(t *testing.T) {
	authority := securetest.New(t)
	secured, err := authority.Client().Client("127.0.0.1", nil)
	require.NoError(t, err)
	for _, engine := range []string{host.DefaultEngine, host.OrderedEngine, "generalized"} {
		t.Run(engine, func(t *testing.T) {
			addresses, err := ports.Free(1)
			require.NoError(t, err)
			passwords := filepath.Join(t.TempDir(), "passwords")
			require.NoError(t, os.WriteFile(passwords, []byte("old\r\n"), 0o600))
			p, err := host.Open(host.Config{
				Cluster: "test", Process: 1, Peers: map[process.ID]string{1: addresses[0]}, Log: "error",
				Dir: t.TempDir(), Redis: "127.0.0.1:0", Metrics: "127.0.0.1:0", Engine: engine,
				RedisTLS: authority.Process("test", 1), RequirePassFile: passwords, CommandTimeout: patience,
				AutoInit: true,
			})
			require.NoError(t, err)
			defer func() { require.NoError(t, p.Close()) }()
			set := func(password string) error {
				client := redistest.Dial(t, p.Clients().String(),
					redigo.DialUseTLS(true), redigo.DialTLSConfig(secured), redigo.DialPassword(password))
				return client.Do("SET", "k", "v", "EX", 3600).Err()
			}
			require.NoError(t, set("old"))
			require.NoError(t, os.WriteFile(passwords, []byte("newer\n"), 0o600))
			require.ErrorContains(t, set("old"), "WRONGPASS")
			require.NoError(t, set("newer"))

			base := "http://" + p.Metrics().String()
			_, text := fetch(t, http.MethodGet, base+"/metrics", "")
			for _, want := range []string{
				`info{engine="` + engine + `",process="p1"} 1`,
				`commands_total{command="set",process="p1"} 2`,
				`command_duration_seconds_count{command="set",process="p1"} 2`, `keys{process="p1"} 1`,
				`keys_expiring{process="p1"} 1`, `errors_total{code="UNKNOWN",process="p1"} 0`,
			} {
				assert.True(t, strings.Contains(text, "\npaxon_kv_"+want+"\n"), want)
			}
			code, _ := fetch(t, http.MethodGet, base+"/healthz", "")
			assert.Equal(t, http.StatusOK, code)
			code, _ = fetch(t, http.MethodPut, base+"/v1/log", "old")
			assert.Equal(t, http.StatusUnauthorized, code)
			code, text = fetch(t, http.MethodPut, base+"/v1/log", "newer")
			assert.Equal(t, http.StatusOK, code, text)
		})
	}
}

// The key of redisTLS is cut off, so a warning has its path.
func TestThePortForMetricsShowsTheTextOfAWarningOnlyForThePassword(t *testing.T) {
	authority := securetest.New(t)
	for name, k := range map[string]struct {
		password              string
		certificates          bool
		toStranger, toBearers bool
	}{
		"no credentials": {toStranger: true, toBearers: true},
		"password":       {password: "pass word", toBearers: true},
		"certificates":   {certificates: true},
		"both":           {password: "pass word", certificates: true, toBearers: true},
	} {
		t.Run(name, func(t *testing.T) {
			addresses, err := ports.Free(1)
			require.NoError(t, err)
			files := authority.Process("test", 1)
			if !k.certificates {
				files.CA = ""
			}
			p, err := host.Open(host.Config{
				Cluster: "test", Process: 1, Peers: map[process.ID]string{1: addresses[0]}, Log: "fatal",
				Dir: t.TempDir(), Redis: "127.0.0.1:0", Metrics: "127.0.0.1:0",
				RedisTLS: files, RequirePass: k.password, Engine: host.DefaultEngine, AutoInit: true,
			})
			require.NoError(t, err)
			defer func() { require.NoError(t, p.Close()) }()
			require.NoError(t, os.Truncate(files.Key, 0))
			status := func(token string) string {
				_, text := fetch(t, http.MethodGet, "http://"+p.Metrics().String()+"/v1/status", token)
				return text
			}
			require.Eventually(t, func() bool { // A status does not wait long for the disk.
				return strings.Contains(status(""), `"warnings":{"files":`)
			}, patience, time.Millisecond)
			require.Equal(t, k.toStranger, strings.Contains(status(""), filepath.Base(files.Key)))
			require.Equal(t, k.toBearers, strings.Contains(status("pass word"), filepath.Base(files.Key)))
		})
	}
}

func TestThePortForMetricsSetsTheTimeBackForThePassword(t *testing.T) {
	p, err := host.Open(host.Config{
		Cluster: "test", Process: 1, Peers: map[process.ID]string{1: "127.0.0.1:0"}, Log: "fatal",
		Dir: t.TempDir(), Redis: "127.0.0.1:0", Metrics: "127.0.0.1:0",
		Engine: host.OrderedEngine, RequirePass: "pass word", AutoInit: true,
	})
	require.NoError(t, err)
	defer func() { require.NoError(t, p.Close()) }()
	url := "http://" + p.Metrics().String() + "/v1/rewind"
	code, _ := fetch(t, http.MethodPost, url, "another")
	require.Equal(t, http.StatusUnauthorized, code)
	_, text := fetch(t, http.MethodPost, url, "pass word")
	require.JSONEq(t, `{"seconds": 0}`, text)
}

func fetch(t *testing.T, method, url, token string) (code int, text string) {
	t.Helper()
	level := strings.NewReader(`{"level":"fatal"}`)
	request, err := http.NewRequestWithContext(t.Context(), method, url, level)
	require.NoError(t, err)
	request.Header.Set("Authorization", "Bearer "+token)
	response, err := http.DefaultClient.Do(request)
	require.NoError(t, err)
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	require.NoError(t, err)
	return response.StatusCode, string(body)
}
