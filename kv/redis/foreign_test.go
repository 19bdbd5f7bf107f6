package redis_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestHTTP shows that a request which a page in a browser can have sent carries out nothing, and ends the
// connection without an answer.
func TestHTTP(t *testing.T) {
	server := start(t, nil)
	client := dial(t, server)
	require.NoError(t, client.Do("SET", "precious", "1").Err())
	for _, method := range []string{http.MethodPost, http.MethodPut, http.MethodGet} {
		body := strings.NewReader("\r\nFLUSHALL\r\nSET planted yes\r\n")
		url := "http://" + server.Addr().String() + "/"
		request, err := http.NewRequestWithContext(t.Context(), method, url, body)
		require.NoError(t, err)
		request.Header.Set("Content-Type", "text/plain")
		answer, err := http.DefaultClient.Do(request)
		if err == nil {
			_ = answer.Body.Close()
		}
		require.Error(t, err, method)
	}
	assert.Equal(t, "1", client.Do("GET", "precious").Val())
	assert.Zero(t, client.Do("EXISTS", "planted").Int())
}
