package torture

import (
	"context"
	"io"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/history"
	"paxon/seasons/catalog"
)

func TestErasKeepTheAssumptionsAndADistance(t *testing.T) {
	faults := []fault{
		{kind: Kill, at: 1},
		{kind: Move, at: 2},
		{kind: Restore, at: 3},
		{kind: Stop, at: 4},
		{kind: Restore, at: 2 + shortestEra},
	}
	for variant, ends := range map[string][]Kind{
		"paxos": {Move, Restore, ""}, "winter": {Restore, ""}, "crash-stop": {""},
	} {
		v, err := catalog.ByName(variant)
		require.NoError(t, err)
		r := newRound(Config{
			Variant: v, Processes: 3, Duration: time.Minute, Move: func(*Config) error { return nil },
			Restore: func(context.Context, *Config, io.Reader) error { return nil },
		})
		r.work, r.members = &broadcasts{}, []*member{{id: 1}, {id: 2}, {id: 3}}
		var came []Kind
		var others []fault
		var at time.Duration
		for _, e := range r.eras(faults) {
			require.Equal(t, at, e.begins)
			came, others, at = append(came, e.ends.kind), append(others, e.faults...), e.ends.at
		}
		require.Equal(t, ends, came, variant)
		require.Equal(t, []fault{faults[0], faults[3]}, others)
		require.Equal(t, time.Minute, at)
	}
}

// withBackups answers the request for a backup, which the fake cluster lacks.
func withBackups(member http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/v1/backup" {
			_, _ = io.WriteString(w, "the backup")
			return
		}
		member.ServeHTTP(w, r)
	})
}

// One history spans both clusters, so a restore that loses the messages is found.
func TestARestoreMustKeepTheMessages(t *testing.T) {
	for _, loses := range []bool{false, true} {
		old, empty := newFake(t), newFake(t)
		old.front = withBackups
		config := old.config(Restore)
		config.Duration = longestGap + 100*time.Millisecond
		config.Restore = func(_ context.Context, c *Config, backup io.Reader) error {
			text, err := io.ReadAll(backup)
			require.Equal(t, "the backup", string(text))
			if loses {
				c.Start = empty.start
			}
			return err
		}
		if loses {
			requireViolation(t, config)
			continue
		}
		report, err := Round(t.Context(), config)
		require.NoError(t, err)
		require.Equal(t, history.OK, report.Result.Verdict)
		require.Equal(t, 1, report.Faults[Restore])
	}
}
