package api

import (
	"crypto/tls"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/tob"
)

// wrappers are what middleware gives to the API in place of the server's ResponseWriter.
var wrappers = map[string]func(http.ResponseWriter) http.ResponseWriter{
	"no wrapper":     func(w http.ResponseWriter) http.ResponseWriter { return w },
	"with Unwrap":    func(w http.ResponseWriter) http.ResponseWriter { return unwrappingWriter{w} },
	"without Unwrap": func(w http.ResponseWriter) http.ResponseWriter { return &flushingWriter{w} },
}

// recovering returns a server, not yet started, whose middleware answers each panic with a text.
func recovering(t *testing.T, n *node.Node, wrapper string) *httptest.Server {
	t.Helper()
	h := New(n)
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		defer func() {
			if recover() != nil {
				_, _ = io.WriteString(w, "Internal Server Error\n")
			}
		}()
		h.ServeHTTP(wrappers[wrapper](w), r)
	}))
	t.Cleanup(server.Close)
	return server
}

// longHistory is more messages than a connection buffers.
const longHistory = 16000

// withHistory returns a process that has delivered longHistory messages.
func withHistory(t *testing.T) *node.Node {
	t.Helper()
	n := openNode(t)
	var left sync.WaitGroup
	left.Add(longHistory)
	payloads := slices.Repeat([][]byte{make([]byte, 1000)}, longHistory)
	_, err := n.SubmitAll(t.Context(), payloads, func(_, count int, _ tob.Outcome) { left.Add(-count) })
	require.NoError(t, err)
	left.Wait()
	return n
}

func TestARecoveredBreakOffResetsHTTP10(t *testing.T) {
	for wrapper := range wrappers {
		t.Run(wrapper, func(t *testing.T) {
			n := openNode(t)
			server := recovering(t, n, wrapper)
			server.StartTLS()
			plain, err := net.Dial("tcp", strings.TrimPrefix(server.URL, "https://"))
			require.NoError(t, err)
			defer plain.Close()
			conn := tls.Client(plain, &tls.Config{InsecureSkipVerify: true})
			_, err = io.WriteString(conn, "GET /v1/deliveries HTTP/1.0\r\n\r\n")
			require.NoError(t, err)
			_, err = io.ReadFull(conn, make([]byte, 1))
			require.NoError(t, err)

			require.NoError(t, n.Close())
			_, err = io.Copy(io.Discard, conn)
			require.ErrorIs(t, err, syscall.ECONNRESET)
		})
	}
}
