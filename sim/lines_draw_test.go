package sim

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/seasons"
)

func thinConfig() Config {
	c := UsualConfig(seasons.Paxos(), 3)
	c.Links = ThinLinks
	return c
}

func TestAShortRunOnThinLinksIsNotSteady(t *testing.T) {
	c := thinConfig()
	for _, c.Duration = range []time.Duration{1, 10 * time.Millisecond, 20 * time.Millisecond} {
		for seed := range uint64(12) {
			require.Nil(t, Run(c, seed, nil).Violation, "%v, seed %d", c.Duration, seed)
			require.False(t, newRunner(c, seed).steady, "%v, seed %d", c.Duration, seed)
		}
	}
}

func TestThinLinesCarryALargeLoadWithinTheBound(t *testing.T) {
	usual, large := thinConfig(), thinConfig()
	large.Broadcasts = 500
	for seed := range uint64(100) {
		require.Equal(t, 1, newRunner(usual, seed).widening(), "seed %d", seed)
		r := newRunner(large, seed)
		bytes := 0
		for range large.Broadcasts {
			bytes += len(r.payload())
		}
		for _, l := range r.lines {
			require.Less(t, takes(bytes, min(l.Up, l.Down)), large.Bound/2, "seed %d", seed)
		}
	}
}
