//go:build long

package sim_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/seasons"
	"paxon/sim"
)

// Which processes are down for good is drawn of all that the quorums can do without, and of no others.
func TestWhoIsGone(t *testing.T) {
	v := votes(seasons.Paxos(), 2, 1, 1, 1)
	seen := map[string]bool{}
	for seed := range uint64(400) {
		schedule, result := sim.Record(sim.DefaultConfig(v, 4), seed)
		require.Nil(t, result.Violation, "seed %d", seed)
		var gone []string
		for _, i := range schedule.Interventions {
			if i.Act == sim.ActGone {
				gone = append(gone, i.Process.String())
			}
		}
		slices.Sort(gone)
		seen[strings.Join(gone, " ")] = true
	}
	require.Equal(t, map[string]bool{
		"": true, "p1": true, "p2": true, "p3": true, "p4": true, "p2 p3": true, "p2 p4": true, "p3 p4": true,
	}, seen)
}

// Processes that do not recover crash only as long as those that are left are enough.
func TestWhoCrashesForGood(t *testing.T) {
	v := votes(seasons.CrashStop(), 3, 1, 1, 1)
	crashed := map[process.ID]bool{}
	for seed := range uint64(100) {
		schedule, result := sim.Record(sim.DefaultConfig(v, 4), seed)
		require.Nil(t, result.Violation, "seed %d", seed)
		for _, i := range schedule.Interventions {
			if i.Act == sim.ActCrash {
				crashed[i.Process] = true
			}
		}
	}
	require.Equal(t, map[process.ID]bool{2: true, 3: true, 4: true}, crashed)
}
