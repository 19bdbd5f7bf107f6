package comeback_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
	"paxon/tob"
)

// simulatedCatchUp restarts p3 while a backlog of messages at p1 fills that one's line. It returns how long
// p3 then takes to come within a window of p1, as a multiple of its downtime.
func simulatedCatchUp(t *testing.T, throttled bool) float64 {
	t.Helper()
	const crash, down, messages, size, window = time.Second / 2, time.Second, 700, 8000, 4
	v, err := catalog.ByName(catalog.Default)
	require.NoError(t, err)
	s := sim.NewSchedule(v, "", 3)
	s.Duration, s.Bound = 3*time.Second, time.Minute
	s.Switches = []sim.Switch{sim.Ordered, sim.OrderlyStart}
	s.Lines = slices.Repeat([]sim.Line{{Up: 1e6, Down: 1e6, Queue: 1 << 20}}, 3)
	s.Limits = tob.Limits{
		Payload: size, Pending: messages, PendingBytes: 2 * messages * size, Batch: size, Window: window,
		Ahead: 64, Update: 2 * size, CheckpointBytes: 4 * size, CheckpointBatches: 10,
		ClientIdle: 1000, Clients: 9,
	}
	s.Interventions = []sim.Intervention{{Act: sim.ActCrash, Process: 3, At: crash, For: down}}
	for p := range process.ID(3) {
		s.Interventions = append(s.Interventions, sim.Intervention{Act: sim.ActStart, Process: p + 1})
	}
	for i := range messages {
		s.Interventions = append(s.Interventions, sim.Intervention{
			Act: sim.ActBroadcast, Process: 1, At: crash / 2, Payload: fmt.Sprintf("%*d", size, i),
		})
	}

	var decided register.Instance
	var caughtUp time.Duration
	broadcast := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		clock, deliver := parts.Pacing, parts.Deliver
		started, restarted := clock.Now(), decided > 0
		parts.Deliver = func(l register.Instance, batch register.Value) {
			if h.Net.Self() != 3 {
				decided = max(decided, l)
			} else if caughtUp == 0 && restarted && l+window >= decided {
				caughtUp = clock.Now() - started
			}
			deliver(l, batch)
		}
		if !throttled {
			parts.Pacing = nil
		}
		return broadcast(h, parts)
	}
	result := s.Play(v, nil)
	require.Nil(t, result.Violation)
	require.Equal(t, messages, result.Delivered)
	require.NotZero(t, caughtUp)
	return float64(caughtUp) / float64(down)
}

func TestCU1HoldsInTheSimulatorOnlyWithTheThrottle(t *testing.T) {
	require.Less(t, simulatedCatchUp(t, true), 5.0)
	require.Greater(t, simulatedCatchUp(t, false), 5.0, "it catches up only once the load has ended")
}
