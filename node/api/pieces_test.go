package api

import (
	"bytes"
	"io"
	"net/http"
	"slices"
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

func TestAStreamInPiecesMayAwaitEachAnswer(t *testing.T) {
	t.Parallel()
	n := openNode(t)
	_, s := streamBehindGo(t, collecting(New(n), pass))
	for i := range uint64(20) {
		sendNow(t, s, i+1, 10)
		requireAnswer(t, s, i+1, tob.Delivered)
	}

	// A piece need not have all its answers before the next one goes.
	require.NoError(t, s.Send(22, nil))
	sendNow(t, s, 21, n.PayloadLimit()+1)
	requireAnswer(t, s, 21, tob.TooLarge)
	sendNow(t, s, 21, 10)
	requireAnswer(t, s, 22, tob.Delivered)
	requireAnswer(t, s, 21, tob.Delivered)

	// A message that overflows the buffer needs no Flush.
	require.NoError(t, s.Send(23, make([]byte, 40_000)))
	require.NoError(t, s.Send(24, make([]byte, 40_000)))
	requireAnswer(t, s, 23, tob.TooLarge)
	requireAnswer(t, s, 24, tob.TooLarge)

	require.NoError(t, s.CloseSend())
	require.NoError(t, s.CloseSend())
	_, err := s.Receive()
	require.Equal(t, io.EOF, err)
}

// The proxy has the default limit of nginx. It passes nothing on until the sender has filled a piece.
func TestAStreamInPiecesStaysBelowTheLimitAndMayBeReadAfterItsEnd(t *testing.T) {
	t.Parallel()
	const messages, limit = 6000, 1 << 20
	filled := make(chan struct{})
	var requests atomic.Int32
	proxy := collecting(New(openNode(t)), func(int32, http.ResponseWriter) bool {
		<-filled
		requests.Add(1)
		return true
	})
	_, s := streamBehindGo(t, http.MaxBytesHandler(proxy, limit))
	for i := range uint64(messages) {
		if sendNow(t, s, i+1, 1000); i == 400 {
			close(filled)
		}
	}
	require.NoError(t, s.Send(messages+1, make([]byte, 60_000)))
	require.NoError(t, s.Send(messages+2, make([]byte, limit-100)))
	var answers []client.Answer
	err := s.CloseSend()
	for err == nil {
		answers, err = s.ReceiveBatch(answers)
	}
	require.Equal(t, io.EOF, err)
	require.Len(t, answers, messages+2)
	answers = slices.DeleteFunc(answers, func(a client.Answer) bool { return a.Status == tob.TooLarge })
	require.Len(t, answers, messages)
	for i, a := range answers {
		require.EqualValues(t, i+1, a.Sequence)
		require.Equal(t, tob.Delivered, a.Status)
		require.True(t, i == 0 || answers[i-1].Position.Less(a.Position))
	}
	require.Less(t, requests.Load(), int32(messages-390), "flushes share a request")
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
