//go:build long

package api

import (
	"bytes"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestGarbageOnTheConnection(t *testing.T) {
	n := openNode(t)
	url := serve(t, n)
	for _, garbage := range []string{
		"\x00\x01\x02\r\n\r\n", "POST /v1/stream HTTP/1.1\r\n\r\n", "GET / HTTP/9.9\r\n\r\n",
		"POST /v1/broadcast HTTP/1.1\r\nHost: x\r\nContent-Length: -1\r\n\r\n",
		"POST /v1/broadcast HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n",
		"POST /v1/stream HTTP/1.0\r\nHost: x\r\nPaxon-Client: p1.1.1.1\r\n" +
			"Content-Type: application/msgpack\r\n\r\n",
		"PAXON" + strings.Repeat("x", 1<<17),
	} {
		c, err := net.Dial("tcp", strings.TrimPrefix(url, "http://"))
		require.NoError(t, err)
		_, _ = fmt.Fprint(c, garbage) // It may be refused before it is sent.
		require.NoError(t, c.(*net.TCPConn).CloseWrite())
		_, _ = io.Copy(io.Discard, c) // It ends.
		require.NoError(t, c.Close())
	}
	response, err := http.Post(url+"/v1/broadcast", "", bytes.NewReader([]byte("a")))
	require.NoError(t, err)
	require.NoError(t, response.Body.Close())
	require.Equal(t, http.StatusOK, response.StatusCode)
}
