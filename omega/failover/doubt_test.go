package failover_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/omega/failover"
	"paxon/process"
)

func TestADoubtTakesTwoPatiencesAndAQuorum(t *testing.T) {
	s := among(2, 3)
	require.Equal(t, 3, s.patience())
	require.True(t, s.told[3].Rallies)
	s.hear(3)
	require.Equal(t, 3, s.until(s.silent))
	s.say(3, standing{Doubts: 1})
	s.say(3, standing{Doubts: 2, Silent: true})
	require.Empty(t, s.told[3].Records)
	s.say(3, standing{Doubts: 1, Silent: true})
	require.Equal(t, []failover.Record{{Process: 1, Times: 1, Demerits: 1}}, s.told[3].Records)
	s.ticks(1)
	require.True(t, s.Suspects(1))
}

func TestALeaderIsSilentFromTheAnswerOfAQuorumToItsNextPacket(t *testing.T) {
	s := among(2, 5)
	s.patience()
	s.hear(3)
	require.Equal(t, never, s.until(s.silent))
	s.hear(4)
	require.True(t, s.silent())
	s.Alive(1)
	s.turn()
	require.False(t, s.silent())
}

func TestOnlyARallyAgainstTheOwnLeaderSpreadsADoubt(t *testing.T) {
	for _, c := range []struct {
		probe  standing
		doubts bool
	}{
		{standing{Probe: 7, Doubts: 1, Rallies: true}, true},
		{standing{Probe: 7, Doubts: 1}, false},
		{standing{Probe: 7, Doubts: 4, Rallies: true}, false},
	} {
		s := among(2, 5)
		s.say(3, c.probe)
		s.hear(3)
		require.Equal(t, c.doubts, s.doubts(), "%+v", c.probe)
		require.False(t, s.told[3].Rallies)
		require.EqualValues(t, 7, s.told[3].Answer)
		require.Equal(t, 1, s.early, "a probe gets one answer")
	}
}

func TestASuspectedPeerIsNotBelieved(t *testing.T) {
	s := among(2, 5)
	s.say(4, standing{Congested: true})
	s.Suspect(4)
	require.Equal(t, 3, s.patience())
}

func TestPatienceIsTwiceTheAnswerOfTheQuickestOtherFollower(t *testing.T) {
	for _, followers := range []ids{{3, 4}, {4, 3}} {
		s := among(2, 4)
		s.patience()
		s.hear(1)
		s.ticks(4)
		s.hear(followers[0]) // In the fifth tick.
		s.ticks(4)
		s.hear(followers[1])
		clear(s.told)
		require.Equal(t, 10, s.patience())
	}
}

func TestADoubtMustBeQuickerThanTheTimeout(t *testing.T) {
	for answer, doubts := range map[int]bool{74: true, 75: false} { // Four times 75 ticks are the time-out.
		s := among(2, 3)
		s.patience()
		s.hear(1)
		s.ticks(answer - 1)
		s.say(3, standing{Probe: 1, Doubts: 1, Rallies: true})
		s.say(3, standing{Probe: 2})
		require.Equal(t, doubts, s.doubts(), "an answer in tick %d", answer)
	}
}

func TestRegularHeartbeatsProbeTheFollowersWhileRequestsWait(t *testing.T) {
	s := among(2, 3)
	s.waiting = true
	s.ticks(1)
	s.waiting = false
	s.intervals(1)
	require.Zero(t, s.told[1].Probe)
	require.NotZero(t, s.told[3].Probe)
	s.intervals(1)
	require.Zero(t, s.told[3].Probe)
}

// deposition is the news that a process was deposed so many times.
func deposition(p process.ID, times uint64, pardoned bool) standing {
	return standing{Records: []failover.Record{{Process: p, Times: times, Demerits: 1, Pardoned: pardoned}}}
}

func TestOM1TwoHundredIntervalsWithDeliveriesUndoADoubling(t *testing.T) {
	for _, c := range []struct{ depositions, intervals, patience int }{
		{1, 199, 6}, {1, 200, 3}, {2, 399, 6}, {5, 0, 96}, {6, 0, never}, {9, 200, 96},
	} {
		s := among(2, 3)
		for i := range uint64(c.depositions) {
			s.say(3, deposition(1, i+1, false))
			s.say(3, deposition(1, i+1, true))
		}
		for range c.intervals {
			s.next++
			s.intervals(1)
		}
		require.Equal(t, c.patience, s.patience(), "%+v", c)
	}
}

// Each heartbeat begins with the record of a stranger, which is ignored.
func TestTheLaterRecordCounts(t *testing.T) {
	records := []failover.Record{
		{Process: 4, Times: 1, Demerits: 2},
		{Process: 4, Times: 1, Demerits: 3},
		{Process: 4, Times: 1, Demerits: 2, Pardoned: true},
		{Process: 4, Times: 2, Demerits: 1},
	}
	for i, first := range records {
		for k, second := range records {
			s := among(2, 5)
			s.say(3, standing{Records: []failover.Record{{Process: 9, Times: 1}, first, second}})
			s.hear(3)
			require.Equal(t, 1, s.early, "a known record is no news")
			require.Equal(t, []failover.Record{records[max(i, k)]}, s.told[3].Records)
		}
	}
}

func TestEachKindOfEarlyHeartbeatHasItsBound(t *testing.T) {
	s := among(2, 5)
	for i := range uint64(100) {
		s.say(3, deposition(4, i+1, false))
		s.say(3, standing{Probe: i + 1, Doubts: 1, Rallies: true})
		s.Alive(1)
	}
	require.Equal(t, failover.MostEarly, s.early)
}

func TestAProcessWhoseStorageHangsAnswersNoProbe(t *testing.T) {
	s := among(2, 3)
	s.hangs = true
	s.say(3, standing{Probe: 1})
	require.Zero(t, s.early)
}

// untilPing lets a request wait, and counts the ticks until the process probes its leader.
func (s *solo) untilPing() int {
	s.waiting = true
	delete(s.told, 1)
	return s.until(func() bool { return s.told[1].Probe != 0 })
}

func TestAPingThatTheLeaderAnswersSparesTheOthersADoubt(t *testing.T) {
	s := among(2, 5)
	require.Equal(t, 3, s.untilPing())
	s.hear(1)
	require.Equal(t, 3, s.untilPing())
	require.Zero(t, s.early)
	require.Equal(t, 1, s.until(s.doubts), "the doubt comes no later than without a ping")
}

func TestEachPingDoublesTheSilenceThatTheNextOneNeedsUpToEightTicks(t *testing.T) {
	s := among(2, 3)
	for _, ticks := range []int{3, 3, 4, 8, 8} {
		s.hear(1)
		require.Equal(t, ticks, s.untilPing())
	}
	require.Equal(t, 1, s.until(s.doubts), "a late ping has its time too")
	s.waiting = false
	s.hear(1, 3)
	s.intervals(4)
	require.Equal(t, 3, s.untilPing())
}

func TestOnlyTheTwoNearestFollowersMeasureTheNoise(t *testing.T) {
	c := started(t, 5, func(c *cluster) {
		c.delay = func(from, to process.ID) time.Duration {
			if from == 3 || to == 3 {
				return 3 * ms
			}
			return step
		}
	})
	c.waiting = true
	var probed ids
	for end := c.now + 3*interval; c.now < end; c.run(step) {
		for _, f := range c.flights {
			s, _ := failover.ParseStanding(f.beat.Extra(failover.Extra))
			if f.from == 2 && f.to != 1 && s.Probe != 0 && !slices.Contains(probed, f.to) {
				probed = append(probed, f.to)
			}
		}
	}
	require.Equal(t, ids{4, 5}, probed)
}
