package api

import (
	"bufio"
	"bytes"
	"context"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/tob"
)

// streamBehindGo opens a stream through the proxy of Go.
func streamBehindGo(t *testing.T, h http.Handler) (*client.Client, *client.Stream) {
	t.Helper()
	server := httptest.NewServer(h)
	t.Cleanup(server.Close)
	proxy := httptest.NewServer(&httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) {
		r.SetURL(&url.URL{Scheme: "http", Host: server.Listener.Addr().String()})
		r.SetXForwarded()
	}})
	t.Cleanup(proxy.Close)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	t.Cleanup(cancel)
	c, err := client.New(proxy.URL)
	require.NoError(t, err)
	t.Cleanup(c.Close)
	name, err := c.NewClient(ctx)
	require.NoError(t, err)
	s, err := c.Stream(ctx, name)
	require.NoError(t, err)
	t.Cleanup(s.Close)
	return c, s
}

func TestAStreamAwaitsEachAnswerBehindTheProxyOfGo(t *testing.T) {
	c, s := streamBehindGo(t, New(openNode(t)))
	var sent, came [][]byte
	for i := range uint64(10) {
		sent = append(sent, bytes.Repeat([]byte{byte(i)}, 1000))
		require.NoError(t, s.Send(i+1, sent[i]))
		require.NoError(t, s.Flush())
		_, err := s.Receive()
		require.NoError(t, err)
	}
	for d, err := range c.Deliveries(t.Context(), tob.Position{}, false) {
		require.NoError(t, err)
		came = append(came, bytes.Clone(d.Payload))
	}
	require.Equal(t, sent, came)
}

func TestAStreamThatWaitsIsRefusedWithoutItsBody(t *testing.T) {
	for field, code := range map[string]int{clusterHeader: 412, clientHeader: 400} {
		withPipes(t, func(t *testing.T, p *pipes) {
			t.Helper()
			conn := p.own().stall(p.proxiedHead("Host: go\r\nPaxon-Waits: header\r\n" + field + ": x\r\n"))
			defer conn.Close()
			require.NoError(t, conn.SetDeadline(time.Now().Add(time.Millisecond))) // The clock is fake.
			response, err := http.ReadResponse(bufio.NewReader(conn), nil)
			require.NoError(t, err, field)
			require.Equal(t, code, response.StatusCode)
		})
	}
}
