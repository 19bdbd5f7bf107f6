package torture

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/client"
)

// A message is delivered in each lap.
func TestStallsStretchTheLastSecond(t *testing.T) {
	for name, c := range map[string]struct {
		lap    time.Duration
		stalls int // The last laps, in which the process does not keep up.
		aged   int
		second time.Duration
	}{
		"no stall":      {20 * time.Millisecond, 0, 49, 1020 * time.Millisecond},
		"slow machine":  {time.Second, 0, 79, 21 * time.Second},
		"stalled disk":  {20 * time.Millisecond, 30, 19, 1620 * time.Millisecond},
		"never keep up": {20 * time.Millisecond, 100, 0, time.Second},
	} {
		var w stopwatch
		var now time.Time
		for i := range 100 {
			now = now.Add(c.lap)
			w.add(now, i < 100-c.stalls, i+1)
		}
		aged, second := w.aged()
		require.Equal(t, c.aged, aged, name)
		require.Equal(t, c.second, second, name)
	}
}

func TestKeepsUp(t *testing.T) {
	for metrics, want := range map[string]bool{
		`paxon_disk_busy_seconds{process="p1"} 0`:       true,
		`paxon_disk_busy_seconds{process="p1"} 2.5e-05`: true,
		`paxon_disk_busy_seconds{process="p1"} 0.3`:     false,
		`paxon_log_bytes{process="p1"} 0`:               false,
	} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			answer := `{"process":1}`
			if r.URL.Path == "/metrics" {
				answer = metrics
			}
			_, _ = fmt.Fprintln(w, answer)
		}))
		t.Cleanup(server.Close)
		c, err := client.New(server.URL)
		require.NoError(t, err)
		t.Cleanup(c.Close)
		files := Files{Storage: filepath.Join(t.TempDir(), "1")}
		keptUp, err := keepsUp(t.Context(), &session{client: c}, files)
		require.NoError(t, err)
		require.Equal(t, want, keptUp, metrics)
	}
}
