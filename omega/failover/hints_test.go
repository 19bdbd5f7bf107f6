package failover_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/omega"
	"paxon/process"
)

// grace gives a hint in each tick, and counts the ticks until the process is suspected.
func (s *solo) grace(p process.ID) int {
	return s.until(func() bool {
		s.Hint(p)
		s.clock.Advance(0)
		return s.Suspects(p)
	})
}

func TestOM1EachFalseHintAddsToTheGraceUntilARestart(t *testing.T) {
	s := among(2, 3)
	for _, ticks := range []int{0, 100, 200, never} {
		require.Equal(t, ticks, s.grace(3))
		s.hear(1, 3)
	}
	s.Receive(3, omega.Heartbeat{Epochs: []process.Incarnation{1, 1, 2}})
	require.Zero(t, s.grace(3))
}

func TestAResignedProcessHasAGraceWhileAPeerFollowsIt(t *testing.T) {
	for p, ticks := range map[process.ID]int{1: 3, 3: 0} {
		s := among(2, 3)
		s.say(p, standing{Resigned: true})
		require.Equal(t, ticks, s.grace(p), p)
	}
}

func TestTheCauseOutlastsARestartOfTheFormerLeader(t *testing.T) {
	s := among(2, 3)
	require.Zero(t, s.grace(1))
	s.Receive(1, omega.Heartbeat{Epochs: []process.Incarnation{2, 1, 1}, Hears: ids{1, 2, 3}, Fit: true})
	require.Equal(t, omega.Disconnected, s.WhyLeft(1))
	require.Equal(t, omega.Outranked, s.WhyLeft(2))
}
