//go:build !race && long

package node

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/seasons/catalog"
	"paxon/sim/costs"
)

// A decision of real processes costs at most the messages and forced logs of one in the simulator, and the
// bytes and allocations below. It may cost less, because a slow process answers several at once. The first
// window of Fall costs as much as paxos. Allocations may be a quarter more, because heartbeats and waits
// depend on time.
func TestDecisionsCostWhatTheyDoInVirtualTime(t *testing.T) {
	const decisions, window = 1000, 16
	const write, ackWrite, decision, read, ackRead, forward = 167, 28, 25, 27, 32, 159 // Bytes.
	const fast = 2 * (write + ackWrite + decision)
	const regular = fast + 2*(read+ackRead)
	for _, c := range []struct {
		variant            string
		at                 process.ID
		bytes, allocations float64
	}{
		{"fall+spring", 1, fast, 48},
		{"fall+spring", 2, fast + forward, 54},
		{"paxos", 1, regular, 70},
		{"paxos", 2, regular + forward, 76},
	} {
		most := func(variant string) costs.Costs {
			v, err := catalog.ByName(variant)
			require.NoError(t, err)
			most, err := costs.Count(costs.Config{
				Variant: v, Processes: 3, Window: window, Leader: c.at == 1,
			})
			require.NoError(t, err)
			return most
		}
		want, first := most(c.variant), most("paxos")
		got := countCosts(t, c.variant, c.at, decisions)
		t.Logf("%d decisions of %s at %v: %+v", decisions, c.variant, c.at, got)
		require.LessOrEqual(t, got.messages, decisions*want.Messages+window*(first.Messages-want.Messages))
		require.LessOrEqual(t, got.forces, decisions*want.Forced+window*(first.Forced-want.Forced))
		require.LessOrEqual(t, got.bytes, decisions*c.bytes+window*(regular-fast))
		require.LessOrEqual(t, got.allocations, decisions*c.allocations)
		require.Greater(t, got.messages, decisions*want.Messages/2)
		require.Greater(t, got.forces, decisions*want.Forced/2, "a majority forces each by itself")
	}
}
