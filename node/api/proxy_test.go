package api

import (
	"io"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/internal/envelope"
	"paxon/tob"
)

// cutting returns a client behind a proxy. The proxy ends the first answer in good order after so many bytes,
// and then has lost its process. Cut reports whether bytes were left out.
func cutting(t *testing.T, h http.Handler, bytes int) (c *client.Client, cut <-chan bool) {
	t.Helper()
	result := make(chan bool, 1)
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if len(result) > 0 {
			w.WriteHeader(http.StatusBadGateway)
			return
		}
		whole := &collected{ResponseWriter: w}
		h.ServeHTTP(duplex{whole}, r)
		result <- bytes < len(whole.text)
		_, _ = w.Write(whole.text[:min(bytes, len(whole.text))])
	}))
	t.Cleanup(proxy.Close)
	c, err := client.New(proxy.URL)
	require.NoError(t, err)
	t.Cleanup(c.Close)
	return c, result
}

type duplex struct{ http.ResponseWriter }

func (duplex) EnableFullDuplex() error { return nil }
func (duplex) Flush()                  {}

// TestNoCutAnswerPassesForAWholeOne shows CL8 at every byte.
func TestNoCutAnswerPassesForAWholeOne(t *testing.T) {
	n := openNode(t)
	h := New(n)
	name, err := n.NewClient(t.Context())
	require.NoError(t, err)
	send := func(c *client.Client) error {
		s, err := c.ShortStream(t.Context(), name)
		require.NoError(t, err)
		defer s.Close()
		require.NoError(t, s.Send(1, nil))
		require.NoError(t, s.Send(2, nil))
		for err = s.CloseSend(); err == nil; {
			_, err = s.ReceiveBatch(nil)
		}
		return err
	}
	read := func(c *client.Client) error {
		for _, err := range c.Deliveries(t.Context(), tob.Position{}, false) {
			if err != nil {
				return err
			}
		}
		return io.EOF
	}
	for _, ask := range []func(*client.Client) error{send, read} {
		for bytes := 0; ; bytes++ {
			c, cut := cutting(t, h, bytes)
			if err = ask(c); !<-cut {
				break
			}
			require.True(t, client.Retryable(err), "%d bytes: %v", bytes, err)
		}
		require.Equal(t, io.EOF, err)
	}

	unmarked := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r.Header.Del(envelope.EndHeader)
		h.ServeHTTP(w, r)
	})
	c, _ := cutting(t, unmarked, 1<<20)
	require.True(t, client.Retryable(read(c)), "a build without the mark must confirm the end")
	earlier := httptest.NewServer(unmarked)
	defer earlier.Close()
	c, err = client.New(earlier.URL)
	require.NoError(t, err)
	require.Equal(t, io.EOF, read(c))
}
