package api

import (
	"bytes"
	"io"
	"net/http"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/tob"
)

// collecting is a proxy that passes a stream on only after the end of its body, as nginx does. Before that it
// calls before with the number of the request, and stops if the result is false.
func collecting(h http.Handler, before func(piece int32, w http.ResponseWriter) bool) http.Handler {
	var pieces atomic.Int32
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == streamPath {
			body, err := io.ReadAll(r.Body)
			if err != nil || r.Header.Get(waitsHeader) != "" || !before(pieces.Add(1), w) {
				return
			}
			r.Body = io.NopCloser(bytes.NewReader(body))
		}
		h.ServeHTTP(w, r)
	})
}

func pass(int32, http.ResponseWriter) bool { return true }

func requireAnswer(t *testing.T, s *client.Stream, sequence uint64, status tob.Status) {
	t.Helper()
	a, err := s.Receive()
	require.NoError(t, err)
	require.Equal(t, sequence, a.Sequence)
	require.Equal(t, status, a.Status)
}

func sendNow(t *testing.T, s *client.Stream, sequence uint64, size int) {
	t.Helper()
	require.NoError(t, s.Send(sequence, make([]byte, size)))
	require.NoError(t, s.Flush())
}

// CL8.
func TestAStreamEndsWithItsFirstFailedPiece(t *testing.T) {
	t.Parallel()
	for name, code := range map[string]int{"refused": http.StatusForbidden, "cut": http.StatusOK} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := New(openNode(t))
			_, s := streamBehindGo(t, collecting(h, func(piece int32, w http.ResponseWriter) bool {
				if piece == 2 {
					w.WriteHeader(code)
				}
				return piece != 2
			}))
			sendNow(t, s, 1, 10)
			requireAnswer(t, s, 1, tob.Delivered)
			sendNow(t, s, 2, 10)
			_, err := s.Receive()
			require.NotErrorIs(t, err, io.EOF)
			require.True(t, client.MayBeDelivered(err), err)
			require.Equal(t, code == http.StatusOK, client.Retryable(err), err)
			require.NoError(t, s.Send(3, nil))
			require.True(t, client.MayBeDelivered(s.CloseSend()))
			_, err = s.Receive()
			require.Error(t, err)
			require.NotErrorIs(t, err, io.EOF)
		})
	}
}
