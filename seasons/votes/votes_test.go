package votes_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/quorum"
	"paxon/seasons/internal/seasontest"
	"paxon/sim/costs"
)

func TestBriefConformance(t *testing.T) { seasontest.ConformsBriefly(t, "fall+spring+votes", 4) }

func TestCosts(t *testing.T) {
	for _, name := range []string{"fall+votes", "multi+votes"} {
		for n := 4; n <= 5; n++ {
			for forward, leader := range []bool{true, false} {
				v := seasontest.Variant(t, name)
				config := costs.Config{Variant: v, Processes: n, Window: 1, Leader: leader}
				c, err := costs.Count(config)
				require.NoError(t, err)
				require.Equal(t, costs.Path{Steps: 2 + forward, Forced: 1}, c.Delivery)
				require.Equal(t, c.Delivery, c.Elsewhere)
				require.EqualValues(t, n*n-1+forward, c.Messages)
				require.EqualValues(t, n, c.Forced)
			}
		}
	}
}

func TestQuorumsMustBeASystem(t *testing.T) {
	v := seasontest.Variant(t, "votes")
	v.Enough = quorum.System{}.Classic
	require.ErrorContains(t, v.Check(3), "expected a quorum.System")
}
