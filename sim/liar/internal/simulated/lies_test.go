// Package simulated_test runs liars in the simulator. Beside the liars' tests of unexported names, these
// would make Go compile the simulator once more.
package simulated_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/seasons/catalog"
	"paxon/sim"
	"paxon/sim/liar"
	"paxon/sim/tell"
)

func TestParseReadsWhatFormatWrites(t *testing.T) {
	for _, lies := range [][]liar.Lie{nil, {}, {liar.Mute}, liar.Lies()} {
		read, err := liar.Parse(liar.Format(lies))
		require.NoError(t, err)
		assert.Equal(t, lies, read)
	}
	for _, list := range []string{"", "mute,", "Mute", "all,mute"} {
		_, err := liar.Parse(list)
		assert.ErrorContains(t, err, "expected all, none, or some of equivocate,", list)
	}
}

// In this run, two liars once flattered each other without end.
func TestALiarSurvivesAnother(t *testing.T) {
	v, err := catalog.ByName("byzantine")
	require.NoError(t, err)
	c := sim.DefaultConfig(v, 7)
	c.Liars, c.Steps = 2, 100_000
	assert.Nil(t, sim.Run(c, 50319, nil).Violation)
}

func TestForgeriesHaveEveryTypeOfMessage(t *testing.T) {
	v, err := catalog.ByName("byzantine")
	require.NoError(t, err)
	c := sim.DefaultConfig(v, 4)
	c.Liars, c.Lies = 1, []liar.Lie{liar.Forge}
	forged := map[string]bool{}
	for seed := range uint64(4) {
		require.Nil(t, sim.Run(c, seed, sim.TraceTo(func(e sim.TraceEvent) {
			if e.Event == "send" && e.Reason == "lie" {
				forged[tell.Name(e.Text)] = true
			}
		})).Violation)
	}
	for _, name := range []string{
		"ACCEPT!", "VERIFY", "ACCEPTED", "VIEWCHANGE", "FETCH", "VALUE", "NEWVIEW", "COUNTERSIGN", "OPEN",
		"STABLE", "EVIDENCE", "STATUS", "RESUME", "HEARTBEAT", "FORWARD", "DECISION", "PULL", "UPDATE",
		"AMEND", "FAREWELL", "PULLBASE", "BASE", "WRITE",
	} {
		assert.True(t, forged[name], name)
	}
}
