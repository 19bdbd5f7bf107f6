package killboard

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/seasons"
	"paxon/sim"
	"paxon/tob"
)

func TestAPanicKillsNothingAndKeepsItsText(t *testing.T) {
	v := seasons.Paxos()
	v.Broadcast = func(seasons.Host, tob.Parts) *tob.TOB { panic("not written") }
	e := Entry{
		runs:       new(sim.DefaultConfig(v, 3)),
		Properties: []string{sim.TotalOrder},
	}
	expected := []Verdict{{Sim, Other, NoPanic, 1, "seed 0: not written"}}
	require.Equal(t, expected, simulation(e, Budget{Seeds: 1}))
}
