package client

import (
	"context"
	"io"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/envelope"
	"paxon/internal/wait"
	"paxon/tob"
)

// survivor is a process with one message, and without a quorum. It counts the waits that have run out.
type survivor struct{ waits int }

func (s *survivor) awaitQuorum(ctx context.Context) error {
	if err := wait.For(ctx, 10*time.Second); err != nil {
		return err
	}
	s.waits++
	return io.ErrUnexpectedEOF
}

func (s *survivor) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.URL.Query().Get("from") != "1/0" {
		return nil, s.awaitQuorum(r.Context())
	}
	body, answer := io.Pipe()
	go func() {
		_, _ = answer.Write(envelope.AppendDelivery(nil, tob.Position{Instance: 1}, "p1.1.1.1", 1, 0))
		_ = answer.CloseWithError(s.awaitQuorum(r.Context()))
	}()
	header := http.Header{headerCluster: {"demo"}}
	return &http.Response{StatusCode: http.StatusOK, Header: header, Body: body}, nil
}

func TestAReadWaitsForAQuorumOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		process := &survivor{}
		c := newClient("http://survivor", Options{})
		c.http.Transport = process
		var errs []error
		for _, err := range c.Deliveries(t.Context(), tob.Position{}, false) {
			errs = append(errs, err)
		}
		require.Equal(t, 1, process.waits)
		require.Len(t, errs, 2)
		require.NoError(t, errs[0])
		require.ErrorContains(t, errs[1], "has not caught up with a quorum")
	})
}
