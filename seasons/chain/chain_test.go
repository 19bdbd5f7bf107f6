package chain_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/traced"
	"paxon/seasons/internal/seasontest"
	"paxon/sim"
)

func TestBriefConformance(t *testing.T) { seasontest.ConformsBriefly(t, "chain+fall", 3) }

func TestRandomRunsHaveEachMessage(t *testing.T) {
	seen := map[string]bool{}
	for seed := range uint64(10) {
		c := sim.DefaultConfig(seasontest.Variant(t, chained), 4)
		if seed < 2 {
			c.Links = sim.ThinLinks
		}
		r := sim.Run(c, seed, sim.TraceTo(func(e sim.TraceEvent) {
			if e.Event == "send" && e.From != e.To {
				seen[traced.Name(e.Text)] = true
			}
		}))
		require.Nil(t, r.Violation, "seed %d", seed)
	}
	for _, name := range []string{"PASS", "COMING", "GOT", "DECIDED", "BEHIND"} {
		assert.True(t, seen[name], name)
	}
}

func TestAShortValueGoesDirectly(t *testing.T) {
	require.Equal(t, []string{"READ ackREAD WRITE ackWRITE DECISION"},
		seasontest.Play(t, "chain", 3, 1, 3, seasontest.Broadcast(1)))
}

func TestTheLeaderSendsEachByteOnce(t *testing.T) {
	setting{variant: chained, processes: 3, size: 16 << 10, flight: 32, offer: 0.8}.run(t, func(c *cluster) {
		pass(100 * time.Millisecond)
		f := c.measure(500 * time.Millisecond)
		assert.InDelta(t, 0.8, f.slowest, 0.05)
		assert.InDelta(t, 1, f.copies, 0.05)
	})
}

func TestAFollowerThatLosesGroundTurnsToTheLeader(t *testing.T) {
	setting{variant: chained, processes: 3, size: 32 << 10, flight: 8, offer: 0.7}.run(t, func(c *cluster) {
		c.Limit(2, 4*link, 8*link)
		assert.Equal(t, []string{
			"[p2 p3], because [p2 p3] keep up",
			"[p2], because p3 loses ground, and turns to the leader",
			"[p3 p2], because p3 returns from its detour",
		}, c.measure(5*time.Second).orders)
	})
}
