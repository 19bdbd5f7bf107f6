package sim_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/seasons"
	"paxon/sim"
)

// carelessSeed is the n-th seed with careless outsiders.
func carelessSeed(n uint64) uint64 { return 7*n + 6 }

func TestCarelessClientsAreToldTheTruth(t *testing.T) {
	c := sim.UsualConfig(seasons.Paxos(), 3)
	var taken, overtaken int
	for n := range uint64(12) {
		trace := sim.TraceTo(func(e sim.TraceEvent) {
			if e.Event != "outcome" || !strings.Contains(e.Text, `" taken`) {
				return
			}
			taken++
			if strings.HasPrefix(e.Text, `"m`) {
				overtaken++
			}
		})
		require.Nil(t, sim.Run(c, carelessSeed(n), trace).Violation, "seed %d", carelessSeed(n))
	}
	require.Greater(t, taken, overtaken)
	require.Positive(t, overtaken, "the other payload is sometimes the one that is delivered")
}

func TestCarelessClientsChangeNoTiming(t *testing.T) {
	with := sim.UsualConfig(seasons.Paxos(), 3)
	without := with
	without.Careless = false
	for n := range uint64(3) {
		require.Equal(t, sim.Run(without, carelessSeed(n), nil), sim.Run(with, carelessSeed(n), nil))
	}
}

func TestAScheduleKeepsItsCarelessClients(t *testing.T) {
	c := sim.UsualConfig(seasons.Paxos(), 3)
	s, _ := sim.Record(c, carelessSeed(0))
	file := written(t, s)
	read, err := sim.ReadSchedule(strings.NewReader(file))
	require.NoError(t, err)
	var recorded, played []string
	sim.Run(c, carelessSeed(0), outcomesTo(&recorded))
	read.Play(c.Variant, outcomesTo(&played))
	require.Contains(t, strings.Join(recorded, ""), "taken")
	require.Equal(t, recorded, played)
}

func outcomesTo(texts *[]string) *sim.Trace {
	return sim.TraceTo(func(e sim.TraceEvent) {
		if e.Event == "outcome" {
			*texts = append(*texts, e.Text)
		}
	})
}
