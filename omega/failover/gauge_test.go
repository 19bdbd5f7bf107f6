package failover_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
)

// congestion lets p3 probe, and counts the ticks for which the process tells of congestion.
func (s *solo) congestion() int {
	s.say(3, standing{Probe: s.says[3].Probe + 1})
	return s.until(func() bool { return !s.congested() })
}

func TestASlowPacketOnALinkOfTheLeaderIsCongestion(t *testing.T) {
	for _, c := range []struct {
		self, from   process.ID
		takes, lasts int
	}{{2, 1, 1, 0}, {2, 1, 2, 3}, {2, 1, 5, 9}, {1, 2, 5, 9}, {2, 3, 5, 0}} {
		s := among(c.self, 3)
		s.Arriving(c.from)
		s.ticks(c.takes)
		s.Alive(c.from)
		require.Equal(t, c.lasts, s.congestion(), "%+v", c)
	}
}

// At 20 Mbit/s, 1,250 bytes for two followers take a tick.
func TestAValueIsCongestionWhileItMayGoToTheOthers(t *testing.T) {
	for _, c := range []struct{ before, bytes, lasts int }{
		{0, 3 * 1250, 0}, {0, 20 * 1250, 20}, {180 * 1250, 20 * 1250, 10},
	} {
		s := among(2, 3)
		s.Carried(1, c.before)
		s.intervals(1)
		s.Carried(1, c.bytes)
		s.Carried(3, 1<<20)
		s.ticks(1)
		require.Equal(t, c.lasts, s.congestion(), "%+v", c)
	}
}

func TestAFollowerTellsOfCongestionEarlyOnlyIfAPeerDoubts(t *testing.T) {
	s := among(2, 3)
	s.Arriving(1)
	s.ticks(5)
	require.Zero(t, s.early)
	s.say(3, standing{Doubts: 1})
	s.ticks(5)
	require.Equal(t, 1, s.early)
	require.True(t, s.congested())
	s.beat()
	require.True(t, s.told[3].Receives)
	s.beat()
	require.False(t, s.told[3].Receives, "no byte has come in that interval")
}

func TestFourPromptAnswersOfTheLeaderOutweighAPeersCongestion(t *testing.T) {
	for _, c := range []struct {
		delays []int // Of the answers, in ticks.
		doubts bool
	}{
		{[]int{0, 0, 0}, false}, {[]int{0, 1, 0, 1}, true}, {[]int{0, 0, 0, 0, 2}, false},
	} {
		s := among(2, 3)
		s.say(3, standing{Congested: true})
		for _, delay := range c.delays {
			s.beat()
			s.ticks(delay)
			s.hear(1, 3)
		}
		require.Equal(t, c.doubts, s.patience() != never, "%v", c.delays)
	}
}

func TestAPeersBytesProlongTheTimeoutOnlyAtAMinority(t *testing.T) {
	for n, suspects := range map[int]bool{3: false, 5: true} {
		s := among(2, n)
		s.says[3] = standing{Congested: true, Receives: true}
		for range timeout/interval + 1 {
			s.beat()
			s.hear(s.net.All()[2:]...)
		}
		require.Equal(t, suspects, s.Suspects(1), "%d processes", n)
	}
}
