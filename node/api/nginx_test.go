//go:build nginx

package api

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/internal/ports"
	"paxon/internal/tooling/child"
	"paxon/internal/tooling/launch"
	"paxon/tob"
)

// behindNginx returns a client of nginx, which has its defaults and some settings.
func behindNginx(t *testing.T, url, settings string) *client.Client {
	t.Helper()
	free, err := ports.Free(1)
	require.NoError(t, err)
	dir, text := t.TempDir(), "daemon off; master_process off; pid pid; events {} http { access_log off;"
	for _, kind := range []string{"client_body", "proxy", "fastcgi", "uwsgi", "scgi"} {
		text += fmt.Sprintf("%s_temp_path %[1]s;", kind)
	}
	text += fmt.Sprintf("%s server { listen %s; location / { proxy_pass %s; } } }",
		settings, free[0], url)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "conf"), []byte(text), 0o600))
	nginx := child.Command(t.Context(), dir, "nginx", "-p", dir, "-e", "log", "-c", "conf")
	require.NoError(t, nginx.Start())
	t.Cleanup(func() { _ = nginx.Wait() }) // The end of the test has killed it.
	c, err := client.New("http://" + free[0])
	require.NoError(t, err)
	t.Cleanup(c.Close)
	require.NoError(t, launch.Await(t.Context(), nil, func(ctx context.Context) bool {
		return c.Ready(ctx) == nil
	}))
	return c
}

func TestBehindNginx(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), 50*time.Second) // After 60 s nginx ends a quiet answer.
	defer cancel()
	h := New(openNode(t))
	lost, running := httptest.NewServer(h), httptest.NewServer(h)
	t.Cleanup(running.Close)
	first, c := behindNginx(t, lost.URL, ""), behindNginx(t, running.URL, "")
	lost.Close()

	_, err := c.Broadcast(ctx, []byte("one"))
	require.NoError(t, err)
	group, err := client.NewGroup([]*client.Client{first, c}, nil)
	require.NoError(t, err)
	for d, err := range group.Deliveries(ctx, tob.Position{}, true) {
		if require.NoError(t, err); string(d.Payload) == "one" {
			break
		}
	}

	name, err := c.NewClient(ctx)
	require.NoError(t, err)
	s, err := c.Stream(ctx, name)
	require.NoError(t, err)
	defer s.Close()
	for i := range uint64(20_000) {
		require.NoError(t, s.Send(i+1, make([]byte, 1000)))
	}
	for err = s.CloseSend(); err == nil; {
		_, err = s.Receive()
	}
	require.Equal(t, io.EOF, err)
}

func TestAStreamAwaitsItsAnswersBehindNginx(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), 50*time.Second)
	defer cancel()
	server := httptest.NewServer(New(openNode(t)))
	t.Cleanup(server.Close)
	c := behindNginx(t, server.URL, "")
	name, err := c.NewClient(ctx)
	require.NoError(t, err)
	s, err := c.Stream(ctx, name)
	require.NoError(t, err)
	defer s.Close()
	for i := range uint64(40) {
		sendNow(t, s, i+1, 1000)
		requireAnswer(t, s, i+1, tob.Delivered)
	}
}

func TestAQuietFollowerOutlastsTheTimeoutOfNginx(t *testing.T) {
	h := New(openNode(t))
	var asked atomic.Int64
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/v1/deliveries" && asked.Add(1) == 2 {
			h.ServeHTTP(httptest.NewRecorder(), httptest.NewRequest(http.MethodPost, broadcastPath, nil))
		}
		h.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	for _, err := range behindNginx(t, server.URL, "proxy_read_timeout 4s;").Deliveries(
		t.Context(), tob.Position{}, true) {
		require.NoError(t, err)
		break
	}
	require.EqualValues(t, 2, asked.Load())
}
