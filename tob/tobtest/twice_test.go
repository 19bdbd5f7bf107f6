package tobtest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/seasons"
	"paxon/sim"
	"paxon/tob"
)

// Two runs that panic alike have equal traces.
func TestHygieneReportsAPanic(t *testing.T) {
	v := seasons.Paxos()
	v.Broadcast = func(seasons.Host, tob.Parts) *tob.TOB { panic("not written") }
	f := twice(sim.DefaultConfig(v, 3), 0)
	require.NotNil(t, f)
	require.Equal(t, sim.NoPanic, f.Property)
	require.Contains(t, f.Detail, "not written")
}
