//go:build long

package torture

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/client/clienttest"
	"paxon/history"
)

func TestRound(t *testing.T) {
	t.Parallel()
	f := newFake(t)
	config := f.config(Kill, Stop)
	config.Duration = 2 * longestGap
	shown := false
	config.Progress = func(time.Duration) { shown = true }
	report, err := roundUntil(t, config, func(r history.Result) bool { return r.Counts.Reads > 0 })
	require.NoError(t, err)
	require.Equal(t, history.OK, report.Result.Verdict)
	require.Positive(t, report.Result.Counts.Reads)
	require.GreaterOrEqual(t, len(f.Log()), delivered(report)) // One that nobody waits for may come last.
	require.Positive(t, report.Faults[Kill]+report.Faults[Stop])
	require.True(t, shown)
	for _, m := range f.last {
		<-m.Done()
	}
}

// TestBrokenProcess has one process show something else than what was delivered.
func TestBrokenProcess(t *testing.T) {
	t.Parallel()
	for name, tamper := range map[string]func(client.Delivery) []client.Delivery{
		"lost": func(client.Delivery) []client.Delivery { return nil },
		"doubled": func(d client.Delivery) []client.Delivery {
			again := d
			again.Position.Offset += 100
			return []client.Delivery{d, again}
		},
		"altered": func(d client.Delivery) []client.Delivery {
			d.Payload = append([]byte("not "), d.Payload...)
			return []client.Delivery{d}
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFake(t)
			f.each = func(m *clienttest.Member) {
				if m.ID == 2 {
					m.Tamper(func(d client.Delivery) []client.Delivery {
						if d.Position.Instance != 2 || d.Position.Offset != 1 {
							return []client.Delivery{d}
						}
						return tamper(d)
					})
				}
			}
			requireViolation(t, f.config())
		})
	}
}
