package tob_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/omega"
	"paxon/tob"
)

// Trap F12.
func TestEarlyHeartbeatsAreNoClockForPulls(t *testing.T) {
	e := newEnd(t)
	e.heard(2, 1)
	e.HeardEarly(2, omega.Progress{Next: 3})
	e.HeardEarly(2, omega.Progress{Next: 3})
	e.heard(2, 3)
	require.Empty(t, e.sent())
	e.heard(2, 3)
	require.Equal(t, []string{"p2 PULL(L1)"}, e.sent())
}

func TestAChangeOfLeaderPullsAtOnce(t *testing.T) {
	e := newEnd(t)
	e.Failover = true
	e.HeardEarly(2, omega.Progress{Next: 3})
	e.lead(3)
	require.Equal(t, []string{"p2 PULL(L1)"}, e.sent())
	e.HeardEarly(3, omega.Progress{Next: 2})
	require.Equal(t, []string{"p3 PULL(L1)"}, e.sent())
	e.heard(3, 1)
	e.HeardEarly(3, omega.Progress{Next: 2})
	require.Empty(t, e.sent(), "the interval of the change is over")
}

// Trap F2. The sender has delivered more than the new leader.
func TestANewLeaderKeepsAForwardThatFollowsAGap(t *testing.T) {
	for _, failover := range []bool{false, true} {
		e := newEnd(t)
		e.Failover = failover
		e.lead(1)
		require.Equal(t, failover, e.Receive(3, tob.Forward{Frames: batch(stranger(0), 2, "b")}))
	}
}

func TestExpects(t *testing.T) {
	e := newEnd(t)
	e.lead(2)
	require.False(t, e.Expects())
	e.consensus.highest = 1
	require.True(t, e.Expects(), "an instance has begun")
	e.learn(1, batch(stranger(0), 1, "a"))
	require.False(t, e.Expects())
	e.broadcast("b")
	require.True(t, e.Expects())
}

// It would doubt its leader until it has a snapshot, and make all followers probe each other meanwhile.
func TestAProcessExpectsNothingThatItsLeaderHasDropped(t *testing.T) {
	e := newEnd(t)
	e.lead(2)
	e.broadcast("a")
	e.Receive(3, tob.Update{First: 5, Next: 9})
	require.True(t, e.Expects(), "p3 does not lead")
	e.Receive(2, tob.Update{First: 5, Next: 9})
	require.False(t, e.Expects())
}
