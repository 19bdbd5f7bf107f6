//go:build long

package torture

import (
	"context"
	"io"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/history"
)

// One history spans both clusters, so a restore that loses the messages is found.
func TestARestoreMustKeepTheMessages(t *testing.T) {
	t.Parallel()
	for loses, verdict := range map[bool]history.Verdict{false: history.OK, true: history.Violation} {
		old, empty := newFake(t), newFake(t)
		config := old.config(Restore)
		config.Duration = longestGap + 100*time.Millisecond
		config.Restore = func(_ context.Context, c *Config, backup io.Reader) error {
			text, err := io.ReadAll(backup)
			require.Equal(t, "the backup", string(text))
			if loses {
				c.Start, c.Settle = empty.start, 200*time.Millisecond // What is broken may never settle.
			}
			return err
		}
		r := newRound(config)
		work := &broadcasts{round: r}
		// The fake cluster lacks backups. On a slow machine the clients may have had no answer when the
		// restore comes, so the backup waits for one more broadcast.
		old.front = func(member http.Handler) http.Handler {
			return http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
				if request.URL.Path != "/v1/backup" {
					member.ServeHTTP(w, request)
				} else if assert.NoError(t, work.callers[0].last(work.callers[0].value())) {
					_, _ = io.WriteString(w, "the backup")
				}
			})
		}
		if err := r.run(t.Context(), work); !loses {
			require.NoError(t, err)
		}
		require.Equal(t, 1, r.faults[Restore])
		result, err := history.Check(r.recorder.all(), config.Check)
		require.NoError(t, err)
		require.Equal(t, verdict, result.Verdict, result.Reason)
	}
}
