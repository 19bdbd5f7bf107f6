package api

import (
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestRequestsAreCounted(t *testing.T) {
	n := openNode(t)
	url := serve(t, n)
	require.Regexp(t, "^200", fetch(t, nil, http.MethodPost, url+broadcastPath, "a"))
	require.Regexp(t, "^413", fetch(t, nil, http.MethodPost, url+broadcastPath, strings.Repeat("a", 2000)))
	var body strings.Builder
	for sequence := range uint64(timedEvery + 1) {
		body.WriteString(message(t, sequence+1, "a"))
	}
	r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, url+streamPath,
		strings.NewReader(body.String()))
	require.NoError(t, err)
	r.Header = http.Header{clientHeader: {newClient(t, n)}, "Content-Type": {msgpackType}}
	response, err := http.DefaultClient.Do(r)
	require.NoError(t, err)
	defer response.Body.Close()
	_, err = io.ReadAll(response.Body)
	require.NoError(t, err)

	scraped := fetch(t, nil, http.MethodGet, url+"/metrics", "")
	for _, line := range []string{
		`paxon_api_requests_total{process="p1",route="/v1/broadcast"} 2`,
		`paxon_api_errors_total{process="p1",status="too large"} 1`,
		`paxon_api_errors_total{process="p1",status="timeout"} 0`,
		`paxon_api_broadcast_duration_seconds_count{process="p1",route="/v1/broadcast"} 1`,
		`paxon_api_broadcast_duration_seconds_count{process="p1",route="/v1/stream"} 2`,
	} {
		require.Contains(t, scraped, "\n"+line+"\n")
	}
}
