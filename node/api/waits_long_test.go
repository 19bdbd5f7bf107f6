//go:build long

package api

import (
	"io"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/envelope"
)

func TestAStreamWithoutAnEarlyHeaderIsSentOnce(t *testing.T) {
	h, bodies := New(openNode(t)), make(chan string, 2)
	_, s := streamBehindGo(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/v1/stream" {
			h.ServeHTTP(w, r)
			return
		}
		body, _ := io.ReadAll(r.Body) // The first one is cut.
		bodies <- r.Header.Get(waitsHeader) + string(body)
	}))
	require.NoError(t, s.Send(1, nil))
	require.NoError(t, s.Flush())
	require.NoError(t, s.CloseSend())
	message := string(envelope.AppendMessage(nil, 1, 0, false))
	require.ElementsMatch(t, []string{"header", message}, []string{<-bodies, <-bodies})
}
