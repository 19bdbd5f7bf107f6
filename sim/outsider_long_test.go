//go:build long

package sim_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/register"
	"paxon/sim"
	"paxon/tob"
)

func TestTerminationNamesTheLimits(t *testing.T) {
	const refused, advice, stride = "which a node refuses", "needs Variant.Stride", 100
	var held register.Value
	c, kinds := calm(sequenced(func(log tob.Log) { // It proposes each batch many instances after Take.
		log.Forward()
		l, batch := log.Free(), tob.Noop()
		if !log.Leads() || l == 0 || !log.Waits() && !log.Underway() {
			return
		}
		if l%stride == 1 {
			held = log.Take(tob.All, 1<<20)
		} else if l%stride == 0 && len(held) > 0 {
			batch = held
		}
		log.Propose(l, log.Round(l, register.Round{}), batch)
	})), map[bool]bool{}
	c.Bound, c.Broadcasts = time.Second, 10 // A named client only expires.
	for seed := range uint64(12) {
		c.Variant.Stride = nil
		s, r := sim.Record(c, seed)
		illegal := s.Limits.ClientIdle <= 2*s.Limits.Ahead
		kinds[illegal] = true
		require.Equal(t, sim.Termination, r.Violation.Property)
		require.Contains(t, r.Violation.Detail, advice)
		if illegal {
			require.Contains(t, r.Violation.Detail, fmt.Sprintf("Limits.ClientIdle %d ", s.Limits.ClientIdle))
		} else {
			require.NotContains(t, r.Violation.Detail, refused)
		}

		idle := calm(sequenced(func(tob.Log) {}))
		require.Regexp(t, " it; no process proposes[^;]*$", sim.Run(idle, seed, nil).Violation.Detail)
		idle.Variant.Stride = func(processes int) int { return processes }
		fair, _ := sim.Record(idle, seed)
		require.Greater(t, fair.Limits.ClientIdle, 3*2*fair.Limits.Ahead)
	}
	require.Len(t, kinds, 2)
}
