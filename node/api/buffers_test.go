package api

import (
	"io"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/budget"
)

func TestOnlyAPausedReaderLosesBuffersThatAnotherLacks(t *testing.T) {
	for name, c := range map[string]struct {
		bytes           int64 // What the reader takes in 40 s.
		lacking, closed bool
	}{"paused": {0, true, true}, "slow": {3 * budget.Piece, true, false}, "harmless": {0, false, false}} {
		t.Run(name, func(t *testing.T) {
			withPipes(t, func(t *testing.T, p *pipes) {
				t.Helper()
				const all = "/v1/deliveries?follow=false"
				for range 4 {
					sent := p.send(0, broadcastHead(longPayload)+xs(longPayload))
					require.Contains(t, <-sent.answer, "instance")
				}
				conn, rest := p.stall(get(all)), p.handler.readers.Share(0)
				defer rest.Release()
				require.NoError(t, conn.SetDeadline(time.Now().Add(3*time.Minute)))
				<-time.After(time.Second)
				if c.lacking {
					require.True(t, rest.TryGrow(p.handler.readers.Free()))
				}
				require.NoError(t, finish(p.stall(get(all))))
				for range 3 {
					<-time.After(40 * time.Second)
					_, err := io.CopyN(io.Discard, conn, c.bytes)
					require.NoError(t, err)
				}
				require.Equal(t, c.closed, p.handler.readers.Free()+rest.Held() == readerBytes)
			})
		})
	}
}
