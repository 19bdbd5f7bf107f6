package caspaxos_test

import (
	"bytes"
	"fmt"
	"slices"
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

// begin starts a change of a key at p1, and lets no time pass.
func (c *cluster) begin(key string, done func(caspaxos.Outcome)) {
	c.world.Call(1, func() {
		require.Equal(c.t, caspaxos.Pending, c.at(1).Change(key, caspaxos.Append{Value: []byte("a")}, done))
	})
}

// A register that is looked at and spared moves to the end of the list.
func TestANewRegisterLooksAtFewOthers(t *testing.T) {
	c := newCluster(t, 1, 1)
	c.change(1, "first", caspaxos.Append{})
	for i := range 3 * caspaxos.DefaultLimits().Arrays / 2 {
		c.begin(fmt.Sprint(i), func(caspaxos.Outcome) {})
	}
	before := c.at(1).InUse()
	require.Greater(t, len(before), caspaxos.DefaultLimits().Arrays+100)
	c.begin("last", func(caspaxos.Outcome) {})
	require.Less(t, slices.Index(before, c.at(1).InUse()[0]), 10)
}

func TestRegistersInUseStayBounded(t *testing.T) {
	c, limits := newCluster(t, 1, 1), caspaxos.DefaultLimits()
	keys, ended := 3*limits.Keys, 0
	for i := range keys {
		c.begin(fmt.Sprint(i), func(caspaxos.Outcome) {
			ended++
			if ended%100 == 0 {
				require.LessOrEqual(t, len(c.at(1).InUse()), limits.Keys*8/7+1)
			}
		})
	}
	c.until(time.Minute, func() bool { return ended == keys })
	for i := range limits.Keys / 6 {
		c.change(1, fmt.Sprint("later", i), caspaxos.Append{})
	}
	require.Len(t, c.at(1).InUse(), limits.Arrays)
}
