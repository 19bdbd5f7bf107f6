package simulated_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/tob"
)

// Without the edits, the second restart would leave one copy of three.
func TestAllProcessesOfWinterRestartInTurn(t *testing.T) {
	for _, variant := range []string{"winter", "fall+spring+winter"} {
		c := newChanging(t, variant)
		for _, p := range (ids{3, 1, 2, 3, 1}) {
			c.restart(p)
			c.broadcast(p)
			require.Equal(t, c.Host(p).Offer().Incarnation, c.edit(p%3+1, tob.Edit{Add: ids{p}}).Life(p))
		}
		c.crash(2)
		c.broadcast(1)
	}
}

func TestALifeEndsWithItsIncarnation(t *testing.T) {
	c := newChanging(t, "winter")
	c.restart(3)
	c.edit(3, tob.Edit{Add: ids{3}})
	c.restart(3)
	c.broadcast(3)
	c.crash(2)
	c.begin(1, func() { t.Error("a copy that has lost its promises has answered") })
	c.pass(time.Second)
}

func TestOnlyWinterNamesLives(t *testing.T) {
	c := newChanging(t, "paxos")
	c.restart(3)
	require.Empty(t, c.edit(3, tob.Edit{Add: ids{3}}).Lives)
}

// The leader is heard by a majority only with p3, which has no vote. But p3 reaches both votes.
func TestALeaderOfWinterWithoutEnoughVotesYields(t *testing.T) {
	c := newChanging(t, "winter")
	c.restart(3)
	c.broadcast(3)
	c.Cut(1, 2, true)
	c.Cut(2, 1, true)
	c.broadcast(1)
	require.EqualValues(t, 3, c.leader(1))
}
