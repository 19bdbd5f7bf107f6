package caspaxos_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/process"
	"paxon/register"
)

// Of a register that it does not hold, an acceptor refuses rounds up to the highest number that was
// collected. The tombstone had that one itself, and what was written before it may come in the same.
func TestRoundsUpToWhatWasCollected(t *testing.T) {
	const floor = 7
	for number, kind := range map[uint64]caspaxos.Kind{
		floor - 1: caspaxos.PromiseRefused,
		floor:     caspaxos.PromiseRefused,
		floor + 1: caspaxos.Promised,
	} {
		c := newCluster(t, 3, 3)
		trace := c.traced()
		c.world.Call(2, func() {
			p := c.at(2).CASPaxos
			require.True(t, p.Receive(1, caspaxos.Forbid{Number: 1, Epoch: 1, Floor: floor}))
			k := register.Round{Number: number, Process: 1, Incarnation: 1}
			require.True(t, p.Receive(1, caspaxos.Ask{Key: "k", Epoch: 1, Kind: caspaxos.Prepare, Round: k}))
		})
		c.until(time.Second, func() bool {
			sent := trace.String()
			return strings.Contains(sent, "promised(") || strings.Contains(sent, "refused(")
		})
		require.Contains(t, trace.String(), kind.String()+"(", "a round of number %d", number)
	}
}

// The founders of a restored cluster have different floors. A refusal by a higher one must not cost a round
// trip for each new key.
func TestAProposerLearnsTheFloorOfAnAcceptor(t *testing.T) {
	c := newCluster(t, 3, 3)
	for _, p := range []process.ID{2, 3} {
		c.world.Call(p, func() {
			require.True(t, c.at(p).CASPaxos.Receive(1, caspaxos.Forbid{Number: 1, Epoch: 1, Floor: 1000}))
		})
	}
	c.change(1, "first", caspaxos.Set{Value: []byte("x")})
	c.world.Until(c.world.Now() + time.Second)
	trace := c.traced()
	c.change(1, "second", caspaxos.Set{Value: []byte("x")})
	require.Contains(t, trace.String(), caspaxos.Promised.String()+"(")
	require.NotContains(t, trace.String(), caspaxos.PromiseRefused.String()+"(")
}
