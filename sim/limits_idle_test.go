package sim

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/seasons"
)

// With a lower ClientIdle, frames expire in the leader's queue, or at a process behind a thin line.
func TestClientsOutlastQueuesAndThinLines(t *testing.T) {
	many, thin := DefaultConfig(seasons.Paxos(), 11), DefaultConfig(seasons.Paxos(), 3)
	thin.Links = ThinLinks
	for seed := range uint64(100) {
		require.Greater(t, newRunner(many, seed).limits().ClientIdle, uint64(many.Processes))
		l := newRunner(thin, seed).limits()
		require.Greater(t, l.ClientIdle, 2*l.Ahead)
	}
}
