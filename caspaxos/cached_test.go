package caspaxos_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/process"
)

func TestCachedIsTheStateThatSparesAPrepare(t *testing.T) {
	c := newCluster(t, 3, 3)
	_, valid := c.at(1).Cached("k")
	require.False(t, valid, "the key is unknown")

	first, withPrepare := c.change(1, "k", caspaxos.Set{Value: []byte("X")})
	cached, valid := c.at(1).Cached("k")
	require.True(t, valid)
	require.Equal(t, "X", string(cached.Value))
	require.Equal(t, first.State.Version, cached.Version)
	_, valid = c.at(2).Cached("k")
	require.False(t, valid, "p2 has only a copy")

	_, took := c.change(1, "k", caspaxos.Set{Value: []byte("Y")})
	require.Less(t, took, withPrepare, "asking has left the cache as it was")
}

func TestAMarkIsATurnOfItsProposer(t *testing.T) {
	c := newCluster(t, 3, 3)
	c.change(1, "k", caspaxos.Set{Value: []byte("X")})
	c.change(2, "k", caspaxos.Set{Value: []byte("Y")})
	s, _ := c.at(2).Cached("k")
	require.EqualValues(t, 1, s.Mark(1)>>process.TurnBits, "the first incarnation")
	require.EqualValues(t, 1, s.Mark(2)>>process.TurnBits)
	require.Zero(t, s.Mark(3))
}
