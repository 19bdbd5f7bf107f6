//go:build long

package api

import (
	"io"
	"net/http"
	"slices"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/tob"
)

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
