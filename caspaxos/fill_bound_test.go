package caspaxos_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
)

const (
	// comparing is more than the time that two sweeps spend with their sources in these tests.
	comparing = 100 * time.Millisecond
	// betweenMoments is the distance of the moments at which a change is missed.
	betweenMoments = 500 * time.Millisecond
)

// requireWorstWait cuts p3 off at each moment between two sweeps, and lets it miss a change. The silent
// acceptors vote, but answer no sweep. The longest time that await then takes must be the bound.
func requireWorstWait(t *testing.T, bound time.Duration, silent []process.ID, await func(s *sweeping)) {
	t.Helper()
	var longest time.Duration
	for moment := time.Duration(0); moment < 21*time.Second; moment += betweenMoments {
		s := newSweeping(t)
		s.old = silent
		s.awaitWhole(time.Minute)
		s.pass(moment)
		s.cut = 3
		s.set(0, 1, "missed")
		require.Empty(t, s.held(3))
		acknowledged := s.world.Now()
		await(s)
		longest = max(longest, s.world.Now()-acknowledged)
	}
	require.Less(t, longest, bound+comparing)
	require.Greater(t, longest, bound-betweenMoments-comparing)
}

// docs/caspaxos.md has the bounds.
func TestAHoleLastsUntilTheNextSweep(t *testing.T) {
	awaitCopy := func(s *sweeping) {
		s.cut = 0
		s.until(time.Minute, func() bool { return s.filling(3).Filled > 0 })
		require.Equal(t, s.held(1), s.held(3))
	}
	requireWorstWait(t, 10*time.Second, nil, awaitCopy)
	requireWorstWait(t, 20*time.Second, []process.ID{2}, awaitCopy)
}

// docs/caspaxos.md has the bounds.
func TestAnAcceptorThatIsCutOffSoonSaysThatItIsNotWhole(t *testing.T) {
	awaitDoubt := func(s *sweeping) {
		s.until(time.Minute, func() bool { return !s.filling(3).Whole })
	}
	requireWorstWait(t, 20*time.Second, nil, awaitDoubt)
	requireWorstWait(t, 30*time.Second, []process.ID{2}, awaitDoubt)
}
