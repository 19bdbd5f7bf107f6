package api

import (
	"bufio"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"
)

// The wrappers of three kinds of middleware.
type (
	hidingWriter     struct{ http.ResponseWriter }
	unwrappingWriter struct{ http.ResponseWriter }
	flushingWriter   struct{ http.ResponseWriter }
)

func (w unwrappingWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }

func (w flushingWriter) Flush() { _ = http.NewResponseController(w.ResponseWriter).Flush() }

func TestBehindMiddleware(t *testing.T) {
	n := openNode(t)
	require.Equal(t, http.StatusOK, do(n, http.MethodPost, broadcastPath, "a").Code)
	hide := func(w http.ResponseWriter) http.ResponseWriter { return hidingWriter{w} }
	unwrap := func(w http.ResponseWriter) http.ResponseWriter { return unwrappingWriter{w} }
	flush := func(w http.ResponseWriter) http.ResponseWriter { return flushingWriter{w} }
	const payload = `"YQ=="`
	for name, c := range map[string]struct {
		wrap           func(http.ResponseWriter) http.ResponseWriter
		method, target string
		code           int
		text           string
	}{
		"follow":      {hide, http.MethodGet, "/v1/deliveries", http.StatusNotImplemented, "Unwrap"},
		"stream":      {hide, http.MethodPost, streamPath, http.StatusBadRequest, "Unwrap"},
		"no follow":   {hide, http.MethodGet, "/v1/deliveries?follow=false", http.StatusOK, payload},
		"with Unwrap": {unwrap, http.MethodGet, "/v1/deliveries", http.StatusOK, payload},
		"with Flush":  {flush, http.MethodGet, "/v1/deliveries", http.StatusOK, payload},
	} {
		t.Run(name, func(t *testing.T) {
			h := New(n)
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				h.ServeHTTP(c.wrap(w), r)
			}))
			defer server.Close()
			r, err := http.NewRequestWithContext(t.Context(), c.method, server.URL+c.target, http.NoBody)
			require.NoError(t, err)
			r.Header.Set("Paxon-Client", newClient(t, n))
			r.Header.Set("Content-Type", msgpackType)
			response, err := server.Client().Do(r)
			require.NoError(t, err)
			defer response.Body.Close()
			require.Equal(t, c.code, response.StatusCode)
			line, err := bufio.NewReader(response.Body).ReadString('\n')
			require.NoError(t, err)
			require.Contains(t, line, c.text)
		})
	}
}
