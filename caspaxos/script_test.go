package caspaxos_test

import (
	"bytes"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/seasons"
	"paxon/seasons/summer"
	"paxon/sim"
)

// traced is what happens in the cluster from now on, as package sim writes it.
func (c *cluster) traced() *bytes.Buffer {
	var trace bytes.Buffer
	c.world.Trace = sim.NewTrace(&trace)
	return &trace
}

// A process whose clients are idle does not touch the shared disks.
func TestSharedDisksRest(t *testing.T) {
	v, err := seasons.Compose(summer.Season())
	require.NoError(t, err)
	c := newClusterOf(t, v, 3, 3)
	c.change(1, "k", caspaxos.Set{Value: []byte("x")})
	c.world.Until(c.world.Now() + time.Second)
	before := c.world.Steps()
	c.world.Until(c.world.Now() + time.Second)
	require.Equal(t, before+1, c.world.Steps(), "the one event is the end of the second")
}

// With some limits two processes could wait for each other for ever: the requests of each would leave no room
// for its answers to the other. Such limits are refused.
func TestLimitsLeaveRoomForAnswers(t *testing.T) {
	l := caspaxos.DefaultLimits()
	require.NoError(t, l.Check())
	l.Kept = 2 * l.Keys
	require.ErrorContains(t, l.Check(), "answers would not get through")
}

// A change of a key takes an accept alone, even if more other registers were used since than stay in memory.
func TestOneRoundTripAfterOtherKeys(t *testing.T) {
	c := newCluster(t, 3, 3)
	keys := caspaxos.DefaultLimits().Arrays + 10
	for i := range keys {
		c.change(1, fmt.Sprint(i), caspaxos.Append{Value: []byte("a")})
	}
	c.world.Until(c.world.Now() + 50*time.Millisecond)
	trace := c.traced()
	for i := range 10 {
		c.change(1, fmt.Sprint(i), caspaxos.Append{Value: []byte("b")})
	}
	require.Contains(t, trace.String(), caspaxos.Accept.String()+"(")
	require.NotContains(t, trace.String(), caspaxos.Prepare.String()+"(")
	require.Equal(t, "ab", string(c.read(2, "0").Value))
}
